//! Manages the settings of a parent that a spec names. They always exist, so nothing is created or deleted.
//!
//! Each endpoint is read and written by itself. Failures are collected, and reported once the other settings are written.

mod apply;
mod guard;
mod observe;

use kinds::hooks::put;

pub(super) use self::observe::{detail_after, initial_detail, is_unread};
use crate::ownership::patches::release;
use crate::shape::{Driver, singleton};

pub(super) const DRIVER: Driver = Driver {
    reads: observe::reads,
    is_readable: |_, _| true,
    fold: observe::fold,
    apply: apply::step,
    delete: |task, _| Ok(release(task.member)),
    absorb: observe::absorb,
    claimed: |_| (),
    predict: |snapshot, part, _, _| {
        snapshot.members.get(&part.member).and_then(|member| detail_after(member, part)).unwrap_or_default().1
    },
    differences: apply::differences,
    lists: |all| vec![all.in_document(all.kind.routes.collection, "")],
    objects_in: |list, response| {
        let (kind, mut document) = (list.kind, serde_json::Value::Null);
        let endpoint = kind.settings().endpoints.iter().find(|it| it.path == kind.routes.collection);
        endpoint.filter(|it| it.accepts(&response))?.read(&response, &mut document);
        put(&mut document, kind.identity.wire, list.parent.as_str().into());
        Some(vec![document])
    },
    ..singleton::DRIVER
};
