//! The models of the kinds that a Worker can bind.

use super::model::{Field, Model};
use super::worker::{has_bound_worker, is_bound};
use super::{Subject, r2};

const STORAGE: Model = Model { explains: waits_for_worker, ..Model::PLAIN };

pub(super) const KV_NAMESPACE: Model = Model {
    kind: "KVNamespace",
    product: "kv",
    path: "/storage/kv/",
    key_field: "title",
    keys: &["cache", "Cache", "sessions"],
    renames: true,
    conflict: "TitleConflict",
    drift: &["title=renamed", "title=sessions", "keys=3"],
    ..STORAGE
};

pub(super) const R2_BUCKET: Model = Model {
    kind: "R2Bucket",
    product: "r2",
    path: "/r2/buckets",
    keys: &["assets", "eu/assets", "media"],
    is_named: true,
    fields: &[Field {
        spec: "storageClass",
        live: "/storage_class",
        values: r#"[null, "InfrequentAccess"]"#,
    }],
    drift: &[
        "storage_class=InfrequentAccess",
        "storage_class=Standard",
        "objects=3",
        "objects=0",
        r#"{"cors": [], "lifecycle": []}"#,
    ],
    draw: r2::draw_rules,
    matches: r2::has_rules,
    explains: |subject, reason| {
        waits_for_worker(subject, reason) || reason == "InUse" && r2::has_domains(subject)
    },
    undeletable: |_, live| (live.json["objects"] != 0).then_some("BucketNotEmpty"),
    ..STORAGE
};

pub(super) const D1_DATABASE: Model = Model {
    kind: "D1Database",
    product: "d1",
    path: "/d1/database",
    // Cloudflare's search by name also finds longer names.
    keys: &["orders", "orders-old", "users"],
    fields: &[Field {
        spec: "readReplication",
        live: "/read_replication/mode",
        values: r#"[null, "auto", "disabled"]"#,
    }],
    drift: &["read_replication.mode=auto", "read_replication.mode=disabled", "tables=2"],
    ..STORAGE
};

pub(super) const QUEUE: Model = Model {
    kind: "Queue",
    product: "queue",
    path: "/queues",
    keys: &["jobs", "mail"],
    fields: &[
        Field { spec: "deliveryDelay", live: "/settings/delivery_delay", values: "[null, 0, 5]" },
        Field {
            spec: "messageRetentionPeriod",
            live: "/settings/message_retention_period",
            values: "[null, 600]",
        },
    ],
    drift: &["settings.delivery_delay=9", "queue_name=renamed", "backlog=5"],
    explains: |subject, reason| {
        waits_for_worker(subject, reason) || reason == "UpdateBlocked" && would_expire_messages(subject)
    },
    undeletable: |subject, live| has_bound_worker(subject, "queue_name", live).then_some("InUse"),
    ..STORAGE
};

fn waits_for_worker(subject: &Subject<'_>, reason: &str) -> bool {
    reason == "InUse" && is_bound(subject)
}

/// Whether the spec shortens the retention period of a queue that has messages.
fn would_expire_messages(subject: &Subject<'_>) -> bool {
    let Some(wanted) = subject.object["spec"]["messageRetentionPeriod"].as_u64() else { return false };
    subject.live.iter().any(|queue| {
        queue.product == QUEUE.product
            && subject.object["status"]["cloudflareMetadata"]["queueID"]
                .as_str()
                .is_none_or(|id| id == queue.id)
            && queue.json["backlog"].as_u64() > Some(0)
            && queue.json["settings"]["message_retention_period"].as_u64() > Some(wanted)
    })
}
