//! Generates a kind's "row": a `kinds::table::Kind` constant with the parts of its table that kflare needs at run time.

use super::code::{Code, ToCode, literal};
use super::form;
use crate::project::Kind;
use crate::table::{
    After, Contents, ErrorRule, Field, Input, Issued, List, ListType, OwnCall, Permission, Purpose, ReadBy,
    Reference, Routes, Ruleset, Secret, SettingsRoutes, Singleton, Table, Type, Unset,
};

pub(super) fn of(kind: &Kind) -> String {
    let table = &kind.table;
    let hooks = if table.hooks {
        format!("crate::hooks::{}::HOOKS", kind.stem)
    } else if table.routes.settings.is_some() {
        "crate::hooks::settings::settings_hooks!(KIND)".to_owned()
    } else if table.is_rule() {
        "crate::hooks::rule::rule_hooks!(KIND)".to_owned()
    } else {
        "crate::hooks::derived::derived_hooks!(KIND)".to_owned()
    };
    let row = literal!(table => Kind {
        name: Code::text(&table.kind),
        plural, singular, short_names,
        scope: variant("Scope", table.scope),
        lifecycle: variant("Lifecycle", table.lifecycle),
        grouping: variant("Grouping", table.grouping),
        references: Code::Slice(table.references.iter().map(|entry| reference(entry, table)).collect()),
        inputs: Code::Slice(table.inputs.iter().map(input).collect()),
        secret: Code::option(table.secret.as_ref().map(secret)),
        issued: Code::option(table.issued.as_ref().map(issued)),
        shape: shape(table, &kind.stem),
        routes: routes(&table.routes),
        identity: identity(table),
        errors: Code::Slice(table.errors.iter().map(error).collect()),
        deletion_warning, holds_data, loses,
        contents: Code::Slice(table.contents.iter().map(|entry| contents(entry, table)).collect()),
        open_to_account, must_be_read, list_name,
        permissions: permissions(table),
        hosts: Code::option(table.hosts.as_ref().map(|it| literal!(it => Hosts { kind, grants }))),
        parent_read: Code::option(parent_read(table)),
        fields: Code::Slice(table.spec.iter().filter_map(|it| field(table, it)).collect()),
        status: Code::Slice(table.status.iter().flat_map(|field| copied("", field)).collect()),
        ready: reason(&table.ready),
        restricted_to, creates_empty, tunnel_names, second_read,
        may_be_taken_over, allows_no_gap, fails_if_absent, ignores_left_records,
        after: Code::option(table.after.as_ref().map(after)),
        takes_host, brings_record, overrides_records,
        balancing: Code::option(table.balancing.map(|part| variant("Balancing", part))),
        has_health,
        hooks: Code::atom(hooks),
    });
    let summary = table.summary.trim();
    format!("/// {summary}\n{};\n", row.after("pub(crate) static KIND: Kind = ", 0))
}

fn contents(entry: &Contents, table: &Table) -> Code {
    literal!(entry => Contents {
        read: variant("ContentsRead", entry.read),
        path: Code::text(entry.path.as_ref().unwrap_or(&table.routes.item)),
        at, empty, optional,
    })
}

fn after(After { kind, reason }: &After) -> Code {
    Code::atom(format!("({kind:?}, Reason::{reason})"))
}

fn reason(name: &str) -> Code {
    Code::atom(format!("Reason::{name}"))
}

/// A variant of the enum in `kinds::table` that has the same variants as the table format's.
fn variant(name: &str, value: impl std::fmt::Debug) -> Code {
    Code::atom(format!("{name}::{value:?}"))
}

fn number(number: Option<impl ToString>) -> Code {
    Code::option(number.map(|number| Code::atom(number.to_string())))
}

fn input(input: &Input) -> Code {
    literal!(input => Input {
        field,
        source: variant("Source", input.kind),
        keys, wire, required_with, returned, fixed, proves,
        not_found: reason(&input.not_found),
        key_missing: reason(&input.key_missing),
    })
}

fn error(rule: &ErrorRule) -> Code {
    literal!(rule => ErrorRule {
        on: Code::Slice(rule.on.iter().map(|call| variant("Call", call)).collect()),
        status: number(rule.status),
        code: number(rule.code),
        says, if_set,
        reason: reason(&rule.reason),
        advice,
        recheck: number(rule.recheck.map(|secs| format!("std::time::Duration::from_secs({secs})"))),
    })
}

fn paging(routes: &Routes) -> Option<Code> {
    let size = routes.page_size.unwrap_or_default();
    match routes.list {
        List::Pages => Some(Code::atom(format!("Paging::Pages({size})"))),
        List::Cursor => Some(Code::atom(format!("Paging::Cursor({size})"))),
        List::Single => Some(Code::atom("Paging::Single")),
        List::None => None,
    }
}

fn reference(reference: &Reference, table: &Table) -> Code {
    let field = table.spec.iter().find(|field| field.name == reference.field);
    let immutable = field.is_some_and(|field| {
        field.immutable || field.fields.iter().any(|inner| inner.name == "name" && inner.immutable)
    });
    literal!(reference => Reference {
        field, kind, parent, optional, same_account, blocks_deletion, guards_target, grants, by_name, by_id, fails_over,
        keeps_last_id,
        immutable: immutable.code(),
        not_found: reason(&reference.not_found),
        not_ready: reason(&reference.not_ready),
        tolerates: Code::Slice(reference.tolerates.iter().map(|it| reason(it)).collect()),
    })
}

fn secret(secret: &Secret) -> Code {
    literal!(secret => SecretReference {
        field, default_key, verify,
        protected_status: Code::text(&format!("/{}", secret.protected_status)),
    })
}

fn issued(issued: &Issued) -> Code {
    let once = issued
        .once
        .as_ref()
        .map(|it| literal!(it => Once { id, version, overlap, renew, expires, lifetime }));
    literal!(issued => IssuedSecret {
        field, key, path, member, id_key, status,
        conflict: reason(&issued.conflict),
        once: Code::option(once),
    })
}

fn ruleset(ruleset: &Ruleset) -> Code {
    let only = ruleset.phase.iter().map(|phase| (String::new(), phase.clone()));
    let phases: Vec<_> = only.chain(ruleset.phases.iter().cloned()).collect();
    literal!(ruleset => Ruleset {
        phases: phases.code(), phase_field, action, deletes_emptied, exempts, comes_last, exclusive,
    })
}

fn singleton(whole: &Singleton) -> Code {
    match whole.entries.as_ref().zip(whole.empty.as_ref()) {
        Some((entries, empty)) => Code::Struct(
            "Singleton::List",
            vec![("entries", Code::text(entries)), ("empty", Code::text(empty))],
        ),
        None => Code::atom("Singleton::Switches"),
    }
}

fn settings(table: &Table, settings: &SettingsRoutes) -> Code {
    let routes = &table.routes;
    let at_item = |wire: &str, on_off: bool| {
        Some(literal!(settings => Endpoint {
            path: Code::text(&routes.item.replace("/{id}", wire)),
            wire: Code::text(wire),
            at,
            on_off: on_off.code(),
            only_if_named: false.code(),
            absent_code: None::<i64>.code(),
            read_only: routes.read_only.code(),
            permission: permission(table.permissions.iter().find(|it| it.calls.contains(&Purpose::Read))?),
        }))
    };
    let is_shared = !routes.item.contains("{id}");
    let own = table.spec.iter().filter_map(|field| {
        let wire = field.wire.as_deref()?;
        let Some(own) = settings.endpoints.iter().find(|it| it.field == field.name) else {
            return at_item(wire, settings.on_off && field.type_ == Type::Boolean).filter(|_| !is_shared);
        };
        let needed = table.permissions.iter().find(|it| it.name == own.permission)?;
        // A field may be one member of its endpoint's value.
        let wire = wire.rsplit_once('/').filter(|(outer, _)| !outer.is_empty()).map_or(wire, |(outer, _)| outer);
        Some(literal!(own => Endpoint { path, wire: Code::text(wire), at, on_off, only_if_named, absent_code, read_only, permission: permission(needed) }))
    });
    let endpoints = at_item("", false).filter(|_| is_shared).into_iter().chain(own);
    literal!(settings => SettingsRoutes { endpoints: Code::Slice(endpoints.collect()), after, toggles })
}

fn shape(table: &Table, stem: &str) -> Code {
    match &table.routes {
        Routes { settings: Some(it), .. } => Code::Wrapped("Shape::Settings(", settings(table, it).into()),
        Routes { ruleset: Some(it), .. } => Code::Wrapped("Shape::Ruleset(", ruleset(it).into()),
        Routes { whole: Some(it), .. } => Code::Wrapped("Shape::Singleton(", singleton(it).into()),
        Routes { upload: Some(it), .. } => Code::Wrapped(
            "Shape::Upload(",
            literal!(it => UploadRoute {
                settings, content, secret, versions, version, build, no_version, modified,
                hooks: Code::atom(format!("&crate::hooks::{stem}::UPLOAD")),
            })
            .into(),
        ),
        Routes { token: Some(it), .. } => {
            Code::Wrapped("Shape::Token(", literal!(it => TokenRoute { groups, grants }).into())
        }
        _ => Code::atom("Shape::Object"),
    }
}

fn routes(routes: &Routes) -> Code {
    let batch = routes.batch.as_ref().map(|batch| {
        literal!(batch => Batch {
            path, plan,
            limit: Code::atom(format!("crate::limits::{}", batch.limit)),
            usage: Code::option(batch.usage.as_ref().map(|it| literal!(it => Usage { path, most, held }))),
        })
    });
    let before_delete = routes.before_delete.as_ref().map(|it| literal!(it => BeforeDelete { path, doing }));
    literal!(routes => Routes {
        collection, item,
        update: variant("Update", routes.update),
        upsert,
        batch: Code::option(batch),
        list: Code::option(paging(routes)),
        read_by_list: (routes.read == ReadBy::List).code(),
        headers, lookup, filter, tombstone, generated,
        before_delete: Code::option(before_delete),
        parent_in_body, absent_is_forbidden, list_is_filtered, writes_return_id, read_only,
        zone: Code::option(routes.zone.as_ref().map(|it| literal!(it => ZoneRoutes { reference, collection, item, needs_zone_permission }))),
    })
}

fn identity(table: &Table) -> Code {
    let identity = &table.identity;
    let is_strict = |name: &String| identity.key.contains(name) && !identity.loose_key.contains(name);
    let renames = table.spec.iter().any(|it| is_strict(&it.name) && it.wire.is_some() && !it.immutable);
    // A kind that claims nothing meets no conflict over a claim; its key can still be taken.
    let conflict = identity.conflict.as_deref().unwrap_or("AlreadyExists");
    literal!(identity => Identity {
        wire,
        format: variant("IdFormat", identity.format),
        key,
        renames: renames.code(),
        created,
        status: Code::text(identity.status.as_deref().unwrap_or_default()),
        spec, label, claims,
        conflict: reason(conflict),
        fixed_key, unique,
    })
}

fn permission(permission: &Permission) -> Code {
    let reads = permission.reads.clone().unwrap_or_else(|| permission.name.replace(": Edit", ": Read"));
    literal!(permission => Permission { name, reads: Code::text(&reads), on: variant("GrantedOn", permission.on) })
}

fn parent_read(table: &Table) -> Option<Code> {
    let read = table.parent_read.as_ref()?;
    let needed = table.permissions.iter().find(|it| it.name == read.permission)?;
    Some(literal!(read => ParentRead { path, doing, permission: permission(needed), optional }))
}

fn permissions(table: &Table) -> Code {
    let of = |purpose| table.permissions.iter().find(|it| it.calls.contains(&purpose)).map(permission);
    // The check saw that there is one for reads.
    let read = of(Purpose::Read).unwrap_or_else(|| Code::atom("None"));
    let (create, change) = (Code::option(of(Purpose::Create)), Code::option(of(Purpose::Change)));
    let write = Code::option(of(Purpose::Write));
    let conditional = table.permissions.iter().find_map(|needed| {
        let condition = needed.only_if.as_ref()?;
        Some(literal!(condition => ConditionalPermission { permission: permission(needed), field, starts_with }))
    });
    let conditional = Code::option(conditional);
    Code::Struct(
        "Permissions",
        vec![
            ("read", read),
            ("create", create),
            ("change", change),
            ("write", write),
            ("conditional", conditional),
        ],
    )
}

fn field(table: &Table, field: &Field) -> Option<Code> {
    let wire = field.wire.as_deref()?;
    let has_form = table.is_rule()
        || table.nested
        || table.routes.settings.is_some()
        || !table.hooks && field.list == Some(ListType::Set);
    let unset = match (&field.default, field.unset) {
        (Some(default), _) => format!("WhenUnset::Default({:?})", default.to_string()),
        (None, Some(Unset::Clear)) => {
            format!("WhenUnset::Unmanaged {{ clear: {:?} }}", field.clear.as_deref().unwrap_or("null"))
        }
        _ if table.routes.settings.is_some() => "WhenUnset::Kept".to_owned(),
        (None, Some(Unset::Keep)) => "WhenUnset::Kept".to_owned(),
        (None, Some(Unset::Required | Unset::Derived) | None) => "WhenUnset::Required".to_owned(),
    };
    Some(literal!(field => Field {
        name,
        wire: Code::text(wire),
        unset: Code::atom(unset),
        initial: field.initial.as_ref().map(ToString::to_string).code(),
        immutable,
        own_call: Code::option(field.own_call.as_ref().map(|call| own_call(table, call))),
        sent: variant("Sent", field.sent),
        kept_members: Code::option(field.kept_members.as_ref().map(|kept| literal!(kept => KeptMembers { alternatives, depends_on }))),
        wire_in, update_header, write_only, outcome, listed,
        form: if has_form { form::of(field) } else { Code::atom(form::VERBATIM) },
    }))
}

fn own_call(table: &Table, call: &OwnCall) -> Code {
    // The table's validation ensures that the permission exists.
    let named = table.permissions.iter().find(|it| it.name == call.permission).map(permission);
    let read = call.read.as_ref().map(|it| {
        let style = if it.list == Some(List::Pages) { "Pages" } else { "Cursor" };
        let paging = it.page_size.map(|size| Code::atom(format!("Paging::{style}({size})")));
        literal!(it => OwnRead { paging: Code::option(paging), at, count, omits_empty, empty_code, read_only, warning })
    });
    let entries = call.entries.as_ref().map(|it| literal!(it => Entries { collection, item, read_only }));
    let operation = call.operation.as_ref().map(|operation| {
        literal!(operation => Operation { path, status, generation, reason: reason(&operation.reason) })
    });
    literal!(call => OwnCall {
        path, body,
        method: variant("OwnMethod", call.method),
        entries: Code::option(entries),
        permission: named.unwrap_or_else(|| Code::atom("None")),
        initial: Code::text(&call.initial.to_string()),
        first_by_post, off_with,
        read: Code::option(read),
        operation: Code::option(operation),
    })
}

/// What is copied is a value or a list of texts; the check saw that no other field has a wire place.
const fn json_type(type_: Type) -> Option<&'static str> {
    match type_ {
        Type::Boolean => Some("JsonType::Flag"),
        Type::Integer | Type::Number => Some("JsonType::Number"),
        Type::List => Some("JsonType::Texts"),
        Type::String => Some("JsonType::Text"),
        Type::Object | Type::Map | Type::Free | Type::Any => None,
    }
}

fn copied(above: &str, field: &Field) -> Vec<Code> {
    let status = format!("{above}/{}", field.name);
    let own = field.wire.as_deref().zip(json_type(field.type_)).map(|(wire, json_type)| {
        let (status, wire, json_type) = (Code::text(&status), Code::text(wire), Code::atom(json_type));
        Code::Struct("StatusField", vec![("status", status), ("wire", wire), ("json_type", json_type)])
    });
    own.into_iter().chain(field.fields.iter().flat_map(|inner| copied(&status, inner))).collect()
}
