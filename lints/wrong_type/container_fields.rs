//! The JSON types of the well-known fields in an ECS container definition.
//!
//! Source: <https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_ContainerDefinition.html>. The provider ignores
//! fields that it does not know, so the table omits recent additions.

use JsonType::{Bool, Integer, List, Map, Object, Text};

/// The type of a JSON value. Unlike in HCL, strings, numbers and booleans are not converted to each other.
pub(super) enum JsonType {
    Text,
    Integer,
    Bool,
    List(&'static Self),
    Map(&'static Self),
    /// An object with these fields, the most important first. Their names are case-insensitive.
    Object(&'static [(&'static str, Self)]),
}

const TEXTS: JsonType = List(&Text);
const SECRETS: JsonType = List(&Object(&[("name", Text), ("valueFrom", Text)]));

pub(super) static CONTAINER_DEFINITIONS: JsonType = List(&Object(&[
    ("name", Text),
    ("image", Text),
    ("command", TEXTS),
    ("cpu", Integer),
    ("dependsOn", List(&Object(&[("containerName", Text), ("condition", Text)]))),
    ("dockerLabels", Map(&Text)),
    ("entryPoint", TEXTS),
    ("environment", List(&Object(&[("name", Text), ("value", Text)]))),
    ("environmentFiles", List(&Object(&[("type", Text), ("value", Text)]))),
    ("essential", Bool),
    ("extraHosts", List(&Object(&[("hostname", Text), ("ipAddress", Text)]))),
    ("firelensConfiguration", Object(&[("type", Text), ("options", Map(&Text))])),
    (
        "healthCheck",
        Object(&[
            ("command", TEXTS),
            ("interval", Integer),
            ("retries", Integer),
            ("startPeriod", Integer),
            ("timeout", Integer),
        ]),
    ),
    ("hostname", Text),
    ("interactive", Bool),
    ("links", TEXTS),
    ("linuxParameters", Object(&[("initProcessEnabled", Bool), ("sharedMemorySize", Integer)])),
    (
        "logConfiguration",
        Object(&[("logDriver", Text), ("options", Map(&Text)), ("secretOptions", SECRETS)]),
    ),
    ("memory", Integer),
    ("memoryReservation", Integer),
    (
        "mountPoints",
        List(&Object(&[("sourceVolume", Text), ("containerPath", Text), ("readOnly", Bool)])),
    ),
    (
        "portMappings",
        List(&Object(&[("containerPort", Integer), ("protocol", Text), ("hostPort", Integer)])),
    ),
    ("privileged", Bool),
    ("pseudoTerminal", Bool),
    ("readonlyRootFilesystem", Bool),
    ("repositoryCredentials", Object(&[("credentialsParameter", Text)])),
    ("secrets", SECRETS),
    ("startTimeout", Integer),
    ("stopTimeout", Integer),
    ("ulimits", List(&Object(&[("name", Text), ("softLimit", Integer), ("hardLimit", Integer)]))),
    ("user", Text),
    ("volumesFrom", List(&Object(&[("sourceContainer", Text), ("readOnly", Bool)]))),
    ("workingDirectory", Text),
]));

impl JsonType {
    pub(super) const fn noun(&self) -> &'static str {
        match self {
            Text => "a string",
            Integer => "a whole number",
            Bool => "a boolean",
            List(_) => "a list",
            Map(_) | Object(_) => "an object",
        }
    }

    /// Returns the outline of a value in HCL, such as `[{ name = "…", value = "…" }]`.
    pub(super) fn example(&self) -> String {
        match self {
            Text => "\"…\"".to_owned(),
            Integer | Bool => "…".to_owned(),
            List(element) => format!("[{}]", element.example()),
            Map(element) => format!("{{ … = {} }}", element.example()),
            Object(fields) => {
                let show = |(name, value): &(&str, Self)| format!("{name} = {}", value.example());
                let first_fields: Vec<String> = fields.iter().take(2).map(show).collect();
                format!("{{ {} }}", first_fields.join(", "))
            }
        }
    }
}
