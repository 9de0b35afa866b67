//! The migrations of the provider `hashicorp/aws`.

use super::Conversion::{Any, Date, Document, Keys, Literal, NotEmpty, NotNull, Switch, Url};
use super::{Body, Companion, Destination, Item, Migration, NeededBy};

pub(super) const MIGRATIONS: &[Migration] = &[
    Migration {
        resource_type: "aws_eip",
        setting: Item::argument("vpc", Literal { old: "true", new: "vpc" }).to("domain"),
        destination: Destination::InPlace,
        since: 5,
        derived: &[],
        not_beside: &["domain"],
        not_with: &[],
        needed_by: NeededBy::Nothing,
    },
    // New buckets refuse all ACLs.
    Migration {
        destination: Destination::Nowhere(of_bucket("aws_s3_bucket_acl")),
        ..bucket("aws_s3_bucket_acl", Item::argument("acl", Literal { old: "private", new: "" }))
    },
    // Replication can only be set up after versioning, also on the side of its destination.
    Migration {
        not_beside: &["replication_configuration"],
        not_with: &["aws_s3_bucket_replication_configuration"],
        needed_by: NeededBy::Some {
            blocks: &["replication_configuration"],
            types: &[
                "aws_s3_bucket_object",
                "aws_s3_bucket_object_lock_configuration",
                "aws_s3_bucket_replication_configuration",
                "aws_s3_object",
                "aws_s3_object_copy",
            ],
        },
        ..bucket(
            "aws_s3_bucket_versioning",
            Item::block("versioning", &VERSIONING).to("versioning_configuration"),
        )
    },
    Migration {
        derived: &["website_endpoint", "website_domain"],
        ..bucket(
            "aws_s3_bucket_website_configuration",
            Item::block("website", &WEBSITE).unwrapped(),
        )
    },
    Migration {
        needed_by: NeededBy::Some {
            blocks: &[],
            types: &["aws_s3_bucket_object", "aws_s3_object", "aws_s3_object_copy"],
        },
        ..bucket(
            "aws_s3_bucket_server_side_encryption_configuration",
            Item::block("server_side_encryption_configuration", &ENCRYPTION).unwrapped(),
        )
    },
    bucket("aws_s3_bucket_logging", Item::block("logging", &LOGGING).unwrapped()),
    bucket("aws_s3_bucket_cors_configuration", Item::block("cors_rule", &CORS_RULE)),
    bucket(
        "aws_s3_bucket_lifecycle_configuration",
        Item::block("lifecycle_rule", &LIFECYCLE_RULE).to("rule"),
    ),
    // Services such as CloudTrail test whether they may write to a bucket.
    Migration {
        needed_by: NeededBy::Dependents,
        ..bucket("aws_s3_bucket_policy", Item::argument("policy", Document))
    },
    bucket(
        "aws_s3_bucket_accelerate_configuration",
        Item::argument("acceleration_status", NotEmpty).to("status"),
    ),
    bucket(
        "aws_s3_bucket_request_payment_configuration",
        Item::argument("request_payer", NotEmpty).to("payer"),
    ),
];

const fn of_bucket(resource_type: &'static str) -> Companion {
    Companion { resource_type, link: "bucket" }
}

/// Returns the migration of a setting of a bucket to a resource of a new type.
const fn bucket(new_type: &'static str, setting: Item) -> Migration {
    Migration {
        resource_type: "aws_s3_bucket",
        setting,
        destination: Destination::Resource(of_bucket(new_type)),
        since: 4,
        derived: &[],
        not_beside: &[],
        not_with: &[],
        needed_by: NeededBy::Nothing,
    }
}

/// `enabled = false` means disabled or suspended, depending on the history of the bucket.
const VERSIONING: Body = Body {
    items: &[
        Item::argument("enabled", Literal { old: "true", new: "Enabled" }).to("status").required(),
        Item::argument("mfa_delete", Literal { old: "false", new: "Disabled" }),
    ],
    ..Body::EMPTY
};

const WEBSITE: Body = Body {
    variants: &[
        &[
            Item::argument("index_document", NotEmpty).to("index_document.suffix").required(),
            Item::argument("error_document", NotEmpty).to("error_document.key"),
            Item::argument("routing_rules", Document),
        ],
        &[Item::argument("redirect_all_requests_to", Url { scheme: "protocol" })
            .to("redirect_all_requests_to.host_name")
            .required()],
    ],
    ..Body::EMPTY
};

const ENCRYPTION: Body =
    Body { items: &[Item::block("rule", &ENCRYPTION_RULE).required()], ..Body::EMPTY };

const ENCRYPTION_RULE: Body = Body {
    items: &[
        Item::block("apply_server_side_encryption_by_default", &ENCRYPTION_DEFAULT).required(),
        Item::argument("bucket_key_enabled", Any),
    ],
    ..Body::EMPTY
};

const ENCRYPTION_DEFAULT: Body = Body {
    items: &[
        Item::argument("sse_algorithm", Any).required(),
        Item::argument("kms_master_key_id", Any),
    ],
    ..Body::EMPTY
};

const LOGGING: Body = Body {
    items: &[
        Item::argument("target_bucket", Any).required(),
        Item::argument("target_prefix", NotNull),
    ],
    defaults: &["target_prefix = \"\""],
    ..Body::EMPTY
};

const CORS_RULE: Body = Body {
    items: &[
        Item::argument("allowed_headers", Any),
        Item::argument("allowed_methods", Any).required(),
        Item::argument("allowed_origins", Any).required(),
        Item::argument("expose_headers", Any),
        Item::argument("max_age_seconds", Any),
    ],
    ..Body::EMPTY
};

const LIFECYCLE_RULE: Body = Body {
    items: &[
        // Without it, the provider has made one up.
        Item::argument("id", NotEmpty).required(),
        Item::argument("enabled", Switch { on: "Enabled", off: "Disabled" })
            .to("status")
            .required(),
        Item::argument("abort_incomplete_multipart_upload_days", NotEmpty)
            .to("abort_incomplete_multipart_upload.days_after_initiation"),
        Item::block("expiration", &EXPIRATION),
        Item::block("transition", &TRANSITION),
        Item::block("noncurrent_version_expiration", &NONCURRENT_EXPIRATION),
        Item::block("noncurrent_version_transition", &NONCURRENT_TRANSITION),
    ],
    // `and` needs at least two conditions.
    variants: &[
        &[Item::argument("prefix", Any).to("filter.prefix")],
        &[
            Item::argument("prefix", Any).to("filter.and.prefix"),
            Item::argument("tags", Keys(2)).to("filter.and.tags"),
        ],
        &[
            Item::argument("prefix", NotEmpty).to("filter.and.prefix").required(),
            Item::argument("tags", Keys(1)).to("filter.and.tags"),
        ],
    ],
    needs_any: &[
        "abort_incomplete_multipart_upload_days",
        "expiration",
        "transition",
        "noncurrent_version_expiration",
        "noncurrent_version_transition",
    ],
    defaults: &["filter {}"],
};

/// Of several arguments, the old block only uses one.
const EXPIRATION: Body = Body {
    variants: &[
        &[Item::argument("days", NotEmpty).required(), NO_MARKER],
        &[Item::argument("date", Date).required(), NO_DAYS, NO_MARKER],
        &[Item::argument("expired_object_delete_marker", NotNull).required(), NO_DAYS],
    ],
    ..Body::EMPTY
};

const NO_DAYS: Item = Item::neutral("days", "0");
const NO_MARKER: Item = Item::neutral("expired_object_delete_marker", "false");

const TRANSITION: Body = Body {
    items: &[Item::argument("storage_class", Any).required()],
    variants: &[
        &[Item::argument("days", NotNull).required()],
        &[Item::argument("date", Date).required()],
    ],
    ..Body::EMPTY
};

const NONCURRENT_EXPIRATION: Body = Body {
    items: &[Item::argument("days", NotEmpty).to("noncurrent_days").required()],
    ..Body::EMPTY
};

const NONCURRENT_TRANSITION: Body = Body {
    items: &[
        Item::argument("days", NotNull).to("noncurrent_days").required(),
        Item::argument("storage_class", Any).required(),
    ],
    ..Body::EMPTY
};
