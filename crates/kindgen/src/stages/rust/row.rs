//! Generates a kind's "row": a `kinds::table::Kind` constant with the parts of its table that kflare needs at run time.

use super::code::Code;
use super::form;
use crate::project::Kind;
use crate::table::{
    BeforeDelete, ErrorRule, Field, Input, Issued, List, OwnCall, Permission, Purpose, ReadBy, Reference,
    Routes, Ruleset, Secret, Singleton, Table, Type, Unset, Upload, Usage,
};

pub(super) fn of(kind: &Kind) -> String {
    let table = &kind.table;
    let hooks = if table.hooks {
        format!("crate::hooks::{}::HOOKS", kind.stem)
    } else if table.is_rule() {
        "crate::hooks::rule::rule_hooks!(KIND)".to_owned()
    } else {
        "crate::hooks::derived::derived_hooks!(KIND)".to_owned()
    };
    let row = Code::Struct(
        "Kind",
        vec![
            ("name", Code::text(&table.kind)),
            ("plural", Code::text(&table.plural)),
            ("singular", Code::text(&table.singular)),
            ("short_names", texts(&table.short_names)),
            ("scope", variant("Scope", table.scope)),
            ("lifecycle", variant("Lifecycle", table.lifecycle)),
            ("grouping", variant("Grouping", table.grouping)),
            ("references", Code::Slice(table.references.iter().map(reference).collect())),
            ("inputs", Code::Slice(table.inputs.iter().map(input).collect())),
            ("secret", Code::option(table.secret.as_ref().map(secret))),
            ("issued", Code::option(table.issued.as_ref().map(issued))),
            ("shape", shape(&table.routes)),
            ("routes", routes(&table.routes)),
            ("identity", identity(table)),
            ("errors", Code::Slice(table.errors.iter().map(error).collect())),
            ("deletion_warning", text(&table.deletion_warning)),
            ("holds_data", boolean(table.holds_data)),
            ("must_be_read", boolean(table.must_be_read)),
            ("list_name", text(&table.list_name)),
            ("permissions", permissions(table)),
            ("fields", Code::Slice(table.spec.iter().filter_map(|it| field(table, it)).collect())),
            ("status", Code::Slice(table.status.iter().flat_map(|field| copied("", field)).collect())),
            ("ready", reason(&table.ready)),
            ("original_reasons", boolean(table.original_reasons)),
            ("hooks", Code::atom(hooks)),
        ],
    );
    let summary = table.summary.trim();
    format!("/// {summary}\n{};\n", row.after("pub(crate) static KIND: Kind = ", 0))
}

fn reason(name: &str) -> Code {
    Code::atom(format!("Reason::{name}"))
}

fn boolean(value: bool) -> Code {
    Code::atom(value.to_string())
}

/// A variant of the enum in `kinds::table` that has the same variants as the table format's.
fn variant(name: &str, value: impl std::fmt::Debug) -> Code {
    Code::atom(format!("{name}::{value:?}"))
}

fn text(text: &Option<String>) -> Code {
    Code::option(text.as_deref().map(Code::text))
}

fn texts(texts: &[String]) -> Code {
    Code::Slice(texts.iter().map(|text| Code::text(text)).collect())
}

fn number(number: Option<impl ToString>) -> Code {
    Code::option(number.map(|number| Code::atom(number.to_string())))
}

fn input(input: &Input) -> Code {
    Code::Struct(
        "Input",
        vec![
            ("field", Code::text(&input.field)),
            ("source", variant("Source", input.kind)),
            ("keys", text(&input.keys)),
            ("not_found", reason(&input.not_found)),
            ("key_missing", reason(&input.key_missing)),
        ],
    )
}

fn error(rule: &ErrorRule) -> Code {
    Code::Struct(
        "ErrorRule",
        vec![
            ("on", Code::Slice(rule.on.iter().map(|call| variant("Call", call)).collect())),
            ("status", number(rule.status)),
            ("code", number(rule.code)),
            ("reason", reason(&rule.reason)),
            ("advice", text(&rule.advice)),
            ("recheck", number(rule.recheck.map(|secs| format!("std::time::Duration::from_secs({secs})")))),
        ],
    )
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

fn reference(reference: &Reference) -> Code {
    Code::Struct(
        "Reference",
        vec![
            ("field", Code::text(&reference.field)),
            ("kind", Code::text(&reference.kind)),
            ("parent", boolean(reference.parent)),
            ("optional", boolean(reference.optional)),
            ("same_account", boolean(reference.same_account)),
            ("blocks_deletion", boolean(reference.blocks_deletion)),
            ("grants", text(&reference.grants)),
            ("not_found", reason(&reference.not_found)),
            ("not_ready", reason(&reference.not_ready)),
        ],
    )
}

fn secret(secret: &Secret) -> Code {
    Code::Struct(
        "SecretReference",
        vec![
            ("field", Code::text(&secret.field)),
            ("default_key", Code::text(&secret.default_key)),
            ("verify", Code::text(&secret.verify)),
            ("protected_status", Code::text(&format!("/{}", secret.protected_status))),
        ],
    )
}

fn issued(issued: &Issued) -> Code {
    Code::Struct(
        "IssuedSecret",
        vec![
            ("field", Code::text(&issued.field)),
            ("key", Code::text(&issued.key)),
            ("path", Code::text(&issued.path)),
            ("status", Code::text(&issued.status)),
            ("conflict", reason(&issued.conflict)),
        ],
    )
}

fn before_delete(before: &BeforeDelete) -> Code {
    Code::Struct(
        "BeforeDelete",
        vec![("path", Code::text(&before.path)), ("doing", Code::text(&before.doing))],
    )
}

fn usage(usage: &Usage) -> Code {
    let (path, most, held) = (Code::text(&usage.path), Code::text(&usage.most), Code::text(&usage.held));
    Code::Struct("Usage", vec![("path", path), ("most", most), ("held", held)])
}

fn pairs(pairs: &[(String, String)]) -> Code {
    Code::Slice(pairs.iter().map(|(name, value)| Code::atom(format!("({name:?}, {value:?})"))).collect())
}

fn ruleset(ruleset: &Ruleset) -> Code {
    let only = ruleset.phase.iter().map(|phase| (String::new(), phase.clone()));
    let phases: Vec<_> = only.chain(ruleset.phases.iter().cloned()).collect();
    Code::Struct(
        "Ruleset",
        vec![
            ("phases", pairs(&phases)),
            ("phase_field", text(&ruleset.phase_field)),
            ("action", text(&ruleset.action)),
            ("deletes_emptied", boolean(ruleset.deletes_emptied)),
            ("exclusive", text(&ruleset.exclusive)),
        ],
    )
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

fn upload(upload: &Upload) -> Code {
    let Upload { settings, content, secret, modified } = upload;
    let fields = [("settings", settings), ("content", content), ("secret", secret), ("modified", modified)];
    Code::Struct("UploadRoute", fields.map(|(name, value)| (name, Code::text(value))).into())
}

fn shape(routes: &Routes) -> Code {
    match routes {
        Routes { ruleset: Some(it), .. } => Code::Wrapped("Shape::Ruleset(", ruleset(it).into()),
        Routes { whole: Some(it), .. } => Code::Wrapped("Shape::Singleton(", singleton(it).into()),
        Routes { upload: Some(it), .. } => Code::Wrapped("Shape::Upload(", upload(it).into()),
        _ => Code::atom("Shape::Object"),
    }
}

fn routes(routes: &Routes) -> Code {
    let batch = routes.batch.as_ref().map(|batch| {
        let limit = Code::atom(format!("crate::limits::{}", batch.limit));
        Code::Struct(
            "Batch",
            vec![
                ("path", Code::text(&batch.path)),
                ("plan", Code::text(&batch.plan)),
                ("limit", limit),
                ("usage", Code::option(batch.usage.as_ref().map(usage))),
            ],
        )
    });
    Code::Struct(
        "Routes",
        vec![
            ("collection", Code::text(&routes.collection)),
            ("item", Code::text(&routes.item)),
            ("update", variant("Update", routes.update)),
            ("batch", Code::option(batch)),
            ("list", Code::option(paging(routes))),
            ("read_by_list", boolean(routes.read == ReadBy::List)),
            ("headers", pairs(&routes.headers)),
            ("lookup", pairs(&routes.lookup)),
            ("filter", pairs(&routes.filter)),
            ("tombstone", Code::option(routes.tombstone.as_deref().map(Code::text))),
            ("generated", Code::option(routes.generated.as_deref().map(Code::text))),
            ("before_delete", Code::option(routes.before_delete.as_ref().map(before_delete))),
            ("parent_in_body", Code::option(routes.parent_in_body.as_deref().map(Code::text))),
            ("absent_is_forbidden", boolean(routes.absent_is_forbidden)),
        ],
    )
}

fn identity(table: &Table) -> Code {
    let identity = &table.identity;
    let is_strict = |name: &String| identity.key.contains(name) && !identity.loose_key.contains(name);
    let renames = table.spec.iter().any(|it| is_strict(&it.name) && it.wire.is_some() && !it.immutable);
    // A kind that claims nothing meets no conflict over a claim; its key can still be taken.
    let conflict = identity.conflict.as_deref().unwrap_or("AlreadyExists");
    Code::Struct(
        "Identity",
        vec![
            ("wire", Code::text(&identity.wire)),
            ("format", variant("IdFormat", identity.format)),
            ("key", texts(&identity.key)),
            ("renames", boolean(renames)),
            ("created", Code::text(&identity.created)),
            ("status", Code::text(identity.status.as_deref().unwrap_or_default())),
            ("spec", text(&identity.spec)),
            ("label", text(&identity.label)),
            ("claims", boolean(identity.claims)),
            ("conflict", reason(conflict)),
            ("fixed_key", boolean(identity.fixed_key)),
        ],
    )
}

fn permission(permission: &Permission) -> Code {
    let on = variant("GrantedOn", permission.on);
    Code::Struct("Permission", vec![("name", Code::text(&permission.name)), ("on", on)])
}

fn permissions(table: &Table) -> Code {
    let of = |purpose| table.permissions.iter().find(|it| it.calls.contains(&purpose)).map(permission);
    // The check saw that there is one for reads.
    let read = of(Purpose::Read).unwrap_or_else(|| Code::atom("None"));
    let (create, change) = (Code::option(of(Purpose::Create)), Code::option(of(Purpose::Change)));
    Code::Struct("Permissions", vec![("read", read), ("create", create), ("change", change)])
}

fn field(table: &Table, field: &Field) -> Option<Code> {
    let wire = field.wire.as_deref()?;
    let unset = match (&field.default, field.unset) {
        (Some(default), _) => format!("WhenUnset::Default({:?})", default.to_string()),
        (None, Some(Unset::Clear)) => {
            format!("WhenUnset::Unmanaged {{ clear: {:?} }}", field.clear.as_deref().unwrap_or("null"))
        }
        (None, Some(Unset::Keep)) => "WhenUnset::Kept".to_owned(),
        (None, Some(Unset::Required | Unset::Derived) | None) => "WhenUnset::Required".to_owned(),
    };
    Some(Code::Struct(
        "Field",
        vec![
            ("name", Code::text(&field.name)),
            ("wire", Code::text(wire)),
            ("unset", Code::atom(unset)),
            ("initial", text(&field.initial.as_ref().map(ToString::to_string))),
            ("immutable", boolean(field.immutable)),
            ("own_call", Code::option(field.own_call.as_ref().map(|call| own_call(table, call)))),
            ("sent", variant("Sent", field.sent)),
            ("wire_in", text(&field.wire_in)),
            ("update_header", text(&field.update_header)),
            ("write_only", boolean(field.write_only)),
            ("listed", boolean(field.listed)),
            ("form", if table.is_rule() { form::of(field) } else { Code::atom(form::VERBATIM) }),
        ],
    ))
}

fn own_call(table: &Table, call: &OwnCall) -> Code {
    // The table's validation ensures that the permission exists.
    let named = table.permissions.iter().find(|it| it.name == call.permission).map(permission);
    let read = call.read.as_ref().map(|read| {
        let (page_size, at) = (number(read.page_size), Code::text(&read.at));
        Code::Struct("OwnRead", vec![("page_size", page_size), ("at", at), ("count", text(&read.count))])
    });
    let operation = call.operation.as_ref().map(|operation| {
        Code::Struct(
            "Operation",
            vec![
                ("path", Code::text(&operation.path)),
                ("status", Code::text(&operation.status)),
                ("generation", Code::text(&operation.generation)),
                ("reason", reason(&operation.reason)),
            ],
        )
    });
    Code::Struct(
        "OwnCall",
        vec![
            ("path", Code::text(&call.path)),
            ("body", Code::text(&call.body)),
            ("permission", named.unwrap_or_else(|| Code::atom("None"))),
            ("initial", Code::text(&call.initial.to_string())),
            ("first_by_post", boolean(call.first_by_post)),
            ("read", Code::option(read)),
            ("operation", Code::option(operation)),
        ],
    )
}

/// What is copied is a value or a list of texts; the check saw that no other field has a wire place.
const fn json_type(type_: Type) -> Option<&'static str> {
    match type_ {
        Type::Boolean => Some("JsonType::Flag"),
        Type::Integer => Some("JsonType::Number"),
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
