//! Completion, hover, definitions and renames.

use crate::server::client::Client;
use crate::server::rename::rename;
use serde_json::json;

#[test]
fn requests_are_answered() {
    let mut client = Client::new(&[
        ("m/main.tf", "variable \"size\" {}\noutput \"url\" { value = 1 }\n"),
        ("m/terragrunt.hcl", "inputs = {}\n"),
        ("env.hcl", "locals { zone = 1 }\n"),
        ("v.pkr.hcl", "variable \"disk\" { type = object({ gb = number }) }\n"),
    ]);
    let unit = "terraform { source = \"../m\" }\ndependency d { config_path = \"../m\" }\nlocals { e = read_terragrunt_config(\"../env.hcl\") }\n";
    for (request, name, text, expected) in [
        ("completion", "a.nomad", "job a {\n^\n}", "datacenters"),
        ("completion", "a.nomad", "job a {\ntype = ^\n}", "sysbatch"),
        (
            "completion",
            "a.nomad",
            "job a {\ndynamic group {\ncontent {\n^\n}\n}\n}",
            "ephemeral_disk",
        ),
        ("hover", "a.nomad", "job a {\nreg^ion = 1\n}", "Region that runs"),
        ("hover", "a.nomad", "job a {\nid = uu^idv4()\n}", "uuidv4() -> string"),
        ("completion", "a.pkr.hcl", "locals {\na = var.^\n}", "var.disk"),
        ("completion", "a.pkr.hcl", "locals {\na = var.disk.^\n}", "\"gb\""),
        ("hover", "a.pkr.hcl", "locals {\n^a = var.disk.gb\n}", "type: number"),
        ("definition", "a.pkr.hcl", "locals {\na = var.d^isk\n}", "v.pkr.hcl"),
        ("completion", "bake.hcl", "TAG = 1\ntarget a {\ntags = [^]\n}", "TAG"),
        ("definition", "bake.hcl", "target a {}\ntarget b { inherits = [\"^a\"] }", "bake.hcl"),
        ("completion", "u/terragrunt.hcl", "@inputs = {\n^\n}", "size = "),
        ("completion", "u/terragrunt.hcl", "@inputs = dependency.d.outputs.^", "\"url\""),
        ("completion", "u/terragrunt.hcl", "@inputs = local.e.locals.^", "zone"),
        ("definition", "u/terragrunt.hcl", "@inputs = local.e.locals.z^one", "env.hcl"),
    ] {
        let text = text.replace('@', unit) + "\n";
        let (at, text) = (text.find('^').unwrap(), text.replace('^', ""));
        client.open(name, &text);
        let params =
            json!({"textDocument": client.document(name), "position": client.position(&text, at)});
        let answer = client.request(&format!("textDocument/{request}"), params).to_string();
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

/// Each `OLD` is renamed, and each `old` stays.
#[test]
fn renames_reach_all_uses() {
    let repositories: &[&[(&str, &str)]] = &[
        &[
            (
                "a.nomad",
                "variable \"OLD\" {}\njob old { id = \"${var.OLD}${var[\"OLD\"]}${old}\" }\n",
            ),
            ("b.nomad", "variable \"old\" {}\n"),
        ],
        &[
            ("a.pkr.hcl", "variable \"OLD\" {}\nbuild {}\n"),
            ("b.pkr.json", "{\"locals\": {\"a\": \"${var.OLD}\"}}\n"),
            ("a.pkrvars.hcl", "OLD = 1\n"),
        ],
        &[(
            "a.pkr.hcl",
            "data \"x\" \"OLD\" {}\ndata \"y\" \"old\" {}\nbuild { name = data.x.OLD.old }\n",
        )],
        &[
            (
                "docker-bake.hcl",
                "variable OLD { default = 1 }\nfunction f {\nparams = [old]\nresult = old\n}\n",
            ),
            ("docker-bake.override.hcl", "A = [for old in OLD : old]\n"),
        ],
        &[(
            "docker-bake.hcl",
            "target \"OLD\" { target = \"old\" }\ntarget b {\ninherits = [\"OLD\"]\ncontexts = { old = \"target:OLD\" }\ntags = target.OLD.tags\n}\n",
        )],
        &[("docker-bake.hcl", "function OLD {\nparams = []\nresult = 1\n}\nA = OLD()\n")],
        &[(
            "a/terragrunt.hcl",
            "dependency \"OLD\" {}\ninputs = { old = dependency.OLD.outputs.old }\n",
        )],
        &[
            ("env.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                "locals {\ne = read_terragrunt_config(\"../env.hcl\")\nold = local.e.locals.OLD\n}\n",
            ),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                "include \"r\" {\npath = \"../root.hcl\"\nexpose = true\n}\ninputs = include.r.locals.OLD\n",
            ),
        ],
    ];
    for &files in repositories {
        let client = rename(files, "new", |_| {}).expect(files[0].1);
        for (path, text) in files {
            assert_eq!(client.dir.read(path), text.replace("OLD", "new"));
        }
    }
}

#[test]
fn renames_are_refused_if_a_use_cannot_be_resolved() {
    let repositories: &[&[(&str, &str)]] = &[
        &[("a.nomad", "locals { OLD = 1 }\njob a { meta = local }\n")],
        &[("a.nomad", "locals { OLD = 1 }\njob a { id = try(local.new, 1) }\n")],
        &[("a.nomad", "variable OLD {}\n"), ("prod.vars", "old = 1\n")],
        &[("a.pkr.hcl", "variable OLD {}\nbuild {}\n"), ("run.sh", "export PKR_VAR_old=1\n")],
        &[("a.pkr.hcl", "variable OLD {}\nbuild {}\n"), ("other/a.pkrvars.hcl", "old = 1\n")],
        &[("a.pkr.hcl", "source x OLD {}\nbuild {}\n")],
        &[("docker-bake.hcl", "variable OLD {}\n")],
        &[
            ("docker-bake.hcl", "variable OLD { default = 1 }\n"),
            (".github/workflows/a.yml", "env: { old: 2 }\n"),
        ],
        &[("docker-bake.hcl", "OLD = 1\nA = [for new in [] : old]\n")],
        &[(
            "docker-bake.hcl",
            "target OLD { pull = true }\nvariable L {}\ngroup g { targets = L }\n",
        )],
        &[(
            "docker-bake.hcl",
            "target OLD { pull = true }\ngroup g { targets = [lower(\"Old\")] }\n",
        )],
        &[
            ("docker-bake.hcl", "target OLD { pull = true }\n"),
            ("Makefile", "docker buildx bake old\n"),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                "locals { e = read_terragrunt_config(find_in_parent_folders(\"root.hcl\")) }\ninputs = local.e.locals.old\n",
            ),
            ("a/b/terragrunt.hcl", "include \"r\" { path = \"../terragrunt.hcl\" }\n"),
        ],
        &[("terragrunt.hcl", "feature OLD {}\n")],
        &[
            ("a/terragrunt.hcl", "dependency OLD {}\ninclude r { path = \"../root.hcl\" }\n"),
            ("root.hcl", "inputs = dependency.old.outputs\n"),
        ],
        &[
            ("env.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                "locals { e = read_terragrunt_config(\"../env.hcl\") }\ninputs = local.e.locals\n",
            ),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                "locals { e = read_terragrunt_config(get_env(\"F\")) }\ninputs = local.e.locals.old\n",
            ),
        ],
    ];
    for &files in repositories {
        let refusal = rename(files, "new", |_| {}).err().expect(files[0].1);
        assert!(refusal.contains("cannot rename `old`"), "{files:?}: {refusal}");
    }
}
