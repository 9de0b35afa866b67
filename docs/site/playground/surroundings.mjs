// The code on a lint's page is often an excerpt. This module has the few lines that can surround it, and
// `examples.mjs` picks those with which the lint reports it.

/** @import { File } from "./src/protocol.mjs" */

/** @typedef {Record<string, string>} Texts The contents of files by their names. */

/** @param {string[]} items */
const body = (...items) => items.map((item) => item.trimEnd()).join("\n\n");

/**
 * @param {string} header
 * @param {string[]} items
 */
const block = (header, ...items) => `${header} {\n${body(...items).replace(/^(?=.)/gm, "  ")}\n}`;

/** @param {string} type */
const match = (type) => block("match", `type = "${type}"`);

/**
 * @param {string} name
 * @param {string} description
 */
const concept = (name, description) => block(`concept "${name}"`, `description = "${description}"`);

/** @param {string} address */
const provider = (address) => block(`provider "${address}"`, 'version = ">= 5.0.0"');

/** @param {string} address */
const manifest = (address) => block('dialect "aws"', 'version = "0.1.0"', provider(address));

const AS = "as = rf.concept.service-identity";
const PACK = block('policy_pack "checks"', 'version = "1.0.0"');
const TARGET = block("target", "concept = rf.concept.subnet");
const ASSERT = "assert  = exists(contexts(rf.context.network))";
const MESSAGE = 'message = "Connect the subnet."';
const LINK = { to: "to       = rf.concept.virtual-network", via: "via      = source.vpc_id" };
const NULL_POLICY = 'on_null  = "absent"\non_empty = "absent"';
const ID = 'attributes = ["id"]';
const NETWORK = block(
  'rule "vpc"',
  match("aws_vpc"),
  "as = rf.concept.virtual-network",
  block("identity", ID),
  block("endpoint", ID),
);

/**
 * The items that a `# ...` can stand for, by the type of its block and the name of the item.
 * @type {Record<string, (label: string) => Record<string, string>>}
 */
const ELIDED_ITEMS = {
  rule: (label) => ({ match: match(`example_${label.replaceAll("-", "_")}`), as: AS }),
  member: (label) => ({ match: match(`example_${label}`) }),
  composition: () => ({ member: block('member "listener"', "via = source.listener_id", match("example_listener")) }),
  context: () => ({ ...LINK, on_null: NULL_POLICY }),
  relation: () => ({ ...LINK, on_null: NULL_POLICY }),
  contribution: () => ({ ...LINK, on_null: NULL_POLICY }),
  policy: () => ({ target: TARGET, assert: ASSERT, message: MESSAGE }),
};

/**
 * Turns a page's notation into code. Invisible characters replace their names, and each `# ...` becomes the items
 * that its block lacks.
 * @param {string} code
 */
export function expand(code) {
  const text = code.replace("<U+FEFF>", "\uFEFF").replace(/\\n$/gm, "").replace(/\\r$/gm, "\r");
  return text.replace(/^( *) {2}# \.\.\.$/gm, (comment, outer, offset) => {
    const blocks = text.matchAll(new RegExp(`^${outer}(\\w+)(?: "(.*?)")? {\n[^]*?^${outer}}`, "gm"));
    const [source, type, label] = [...blocks].findLast(({ index }) => index < offset) ?? ["", "", ""];
    const items = Object.entries(ELIDED_ITEMS[type]?.(label) ?? {});
    const missing = items.filter(([name]) => !source.includes(`\n${outer}  ${name} `)).map(([, item]) => item);
    if (missing.length === 0) return comment;
    return missing.join("\n").replace(/^}\n/gm, "}\n\n").replace(/^(?=.)/gm, `${outer}  `);
  });
}

/**
 * Returns the sets of files in which the code is part of a Terraform module.
 * @param {string} code
 * @returns {Texts[]}
 */
function inModule(code) {
  // A provider's rules only apply in full to a known release.
  const pinned = (/** @type {string} */ name, /** @type {string} */ version) =>
    block("terraform", block("required_providers", `${name} = { source = "hashicorp/${name}", version = "${version}" }`));
  const aws = { "main.tf": code, "versions.tf": pinned("aws", "6.46.0") };
  // A page may show the child module below its call.
  const [caller, child = block('variable "region"', "type    = string\ndefault = null")] =
    code.split(/\n(?=# In \.\/network\n)/);
  return [
    { "main.tf": code },
    aws,
    { ...aws, "containers.json": '[{ "name": "api", "image": "api:1" }]' },
    { "main.tf": code, "versions.tf": pinned("google", "7.33.0") },
    { "main.tf": caller, "network/main.tf": child },
  ];
}

/**
 * Returns the sets of files in which the code is part of a Rootform dialect.
 * @param {string} code
 * @returns {Texts[]}
 */
function inDialect(code) {
  const rule = (/** @type {string[]} */ ...items) => block('rule "example"', ...items);
  const inMatch = (/** @type {string} */ type) => rule(block("match", `type = "${type}"\n${code}`), AS);
  const inLink = (/** @type {string[]} */ ...items) =>
    rule(match("aws_lambda_function"), AS, block('context "network"', [NULL_POLICY, LINK.to, ...items, code].join("\n")));
  const reason = "# Another team owns the network.";
  const sources = [
    code,
    rule(code, AS),
    rule(match("aws_subnet"), AS, code),
    inMatch("aws_lambda_function"),
    inMatch("aws_db_instance"),
    inLink(),
    inLink(LINK.via),
    inLink(LINK.via, reason),
    inLink(LINK.via, `external = "allow" ${reason}`),
    body(inLink(LINK.via), NETWORK),
  ];
  const withProvider = code.replace(/^(dialect .*) {\n(.*)\n}/, (_, header, version) =>
    block(header, version.trim(), provider("acme/example")),
  );
  return [
    // A single file is checked as an excerpt, without the lints that need a whole dialect.
    ...sources.map((source) => ({ "rules.rf.hcl": source })),
    ...sources.map((source) => ({ "rules.rf.hcl": source, "dialect.rf.hcl": manifest("hashicorp/aws") })),
    { "rules.rf.hcl": code, "dialect.rf.hcl": manifest("acme/example") },
    { "rules.rf.hcl": body(concept("queue", "A queue of messages."), code), "dialect.rf.hcl": manifest("acme/example") },
    { "dialect.rf.hcl": block('dialect "aws"', 'version = "0.1.0"', code) },
    { "dialect.rf.hcl": body(withProvider, concept("zone", "A DNS zone.")) },
    { "policies/pack.rf.hcl": code, "dialect.rf.hcl": manifest("hashicorp/aws") },
  ];
}

/**
 * Returns the sets of files in which the code is part of a Rootform policy.
 * @param {string} code
 * @returns {Texts[]}
 */
function inPolicy(code) {
  const dialect = body(
    manifest("hashicorp/aws"),
    concept("function", "Code that runs on demand."),
    block('rule "function"', match("aws_lambda_function"), "as = concept.function"),
  );
  const pack = (/** @type {string[]} */ ...items) => body(PACK, block('policy "connected"', ...items, MESSAGE));
  return [
    { "pack.rf.hcl": pack(TARGET, code) },
    { "pack.rf.hcl": pack(code, ASSERT) },
    { "pack.rf.hcl": body(PACK, code) },
    { "checks/pack.rf.hcl": pack(code, ASSERT), "aws/dialect.rf.hcl": dialect },
  ];
}

/**
 * Returns the sets of files that the code could belong to, starting with the simplest. It's in the first file of each.
 * @param {string} code
 * @param {string} [schema] The schema that the page shows for the code.
 * @returns {File[][]}
 */
export function surround(code, schema) {
  /** @type {Texts[]} */
  const sets = schema
    ? [{ "service.hcl": `# rf-lint: schema(service.schema.hcl)\n${code}`, "service.schema.hcl": block("body", schema) }]
    : [
        { "service.hcl": code },
        ...inModule(code),
        ...inDialect(code),
        ...inPolicy(code),
        { "service.schema.hcl": code },
        { "service.schema.hcl": block("body", code) },
        { "service.schema.hcl": block("body", block('attribute "name"', code)) },
      ];
  return sets.map((texts) =>
    Object.entries(texts).map(([name, text]) => ({ name, text: text.endsWith("\n") ? text : `${text}\n` })),
  );
}
