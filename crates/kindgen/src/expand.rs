//! Expands the keys that stand for several entries of a table: `like`, `or_reference` and `routes.settings`.

use crate::names::snake_case;
use crate::project::parse;
use crate::table::{Field, Reference, Table, Type, ValidationRule};
use crate::{Source, TableError};

/// The field that `or_reference` adds.
const REFERENCE: &str = r#"
type = "object"
fields = [
  { name = "name", type = "string", doc = "Its name.", required = true, min_length = 1, max_length = 253 },
  { name = "namespace", type = "string", doc = "Its namespace, if it is another one.", min_length = 1, max_length = 63 },
]
"#;

/// Gives each field with `like` the shape of the earlier field that it names.
fn copy_shapes(fields: &mut [Field]) {
    for at in 0..fields.len() {
        if let Some(model) = fields.iter().find(|it| Some(&it.name) == fields[at].like.as_ref()) {
            (fields[at].item, fields[at].fields) = (model.item.clone(), model.fields.clone());
        }
    }
}

/// Does the same for the fields of list items that name a top-level field.
fn copy_into_items(fields: &mut [Field]) {
    let models = fields.to_vec();
    for field in fields.iter_mut().filter_map(|it| it.item.as_mut()).flat_map(|item| &mut item.fields) {
        if let Some(model) = models.iter().find(|it| Some(&it.name) == field.like.as_ref()) {
            (field.item, field.fields) = (model.item.clone(), model.fields.clone());
        }
    }
}

/// Adds the sent fields of another kind to each list item that is `like` it. They become optional.
fn embed(table: &mut Table, others: &[Table]) {
    for item in table.spec.iter_mut().filter_map(|field| field.item.as_mut()) {
        let Some(model) = others.iter().find(|it| Some(&it.kind) == item.like.as_ref()) else { continue };
        let sent = model.spec.iter().filter(|it| it.wire.is_some()).cloned();
        item.fields.extend(sent.map(|it| Field {
            is_embedded: true,
            required: false,
            wire: None,
            unset: None,
            clear: None,
            ..it
        }));
        copy_shapes(&mut item.fields);
        let mut added = model.references.clone();
        added.retain(|it| table.references.iter().all(|own| own.field != it.field));
        table.references.extend(added);
    }
}

/// Expands a table. `others` are all tables, as they were parsed.
pub(crate) fn table(table: &mut Table, source: &Source, others: &[Table]) -> Result<(), TableError> {
    copy_shapes(&mut table.spec);
    copy_into_items(&mut table.spec);
    embed(table, others);
    let is_setting = |it: &&mut Field| table.routes.settings.is_some() && !it.required;
    for field in table.spec.iter_mut().filter(is_setting) {
        field.wire.get_or_insert_with(|| format!("/{}", snake_case(&field.name)));
        field.initial = field.initial.take().or((field.type_ == Type::Boolean).then_some(false.into()));
    }
    let template = parse(&Source { path: source.path.clone(), text: REFERENCE.to_owned() })?;
    let mut found = Vec::new();
    for field in &mut table.spec {
        add_references(field, &field.name.clone(), &template, &table.references, &mut found).map_err(
            |place| {
                let problem = "`or_reference` must be the `field` of an entry of [[references]]".to_owned();
                TableError::BadValue { file: source.path.clone(), place, problem }
            },
        )?;
    }
    table
        .references
        .retain(|it| !found.iter().any(|nested| nested.field.ends_with(&format!(".{}", it.field))));
    table.references.extend(found);
    table.references.sort_by_key(|it| !it.parent);
    Ok(())
}

/// Puts a reference beside each ID that asks for one. Fails with the path of an ID whose reference is not declared.
fn add_references(
    field: &mut Field,
    path: &str,
    template: &Field,
    declared: &[Reference],
    found: &mut Vec<Reference>,
) -> Result<(), String> {
    if let Some(item) = &mut field.item {
        return add_references(item, &format!("{path}[]"), template, declared, found);
    }
    for mut inner in std::mem::take(&mut field.fields) {
        let (id, place) = (inner.name.clone(), format!("{path}.{}", inner.name));
        add_references(&mut inner, &place, template, declared, found)?;
        if let Some(name) = inner.or_reference.clone() {
            let reference = declared.iter().find(|it| it.field == name).ok_or(place)?.clone();
            // An object with a third alternative has its own rule.
            if field.rules.iter().all(|it| !it.rule.contains(&name)) {
                field.rules.push(ValidationRule {
                    rule: format!("has(self.{name}) != has(self.{id})"),
                    message: format!("{name}: set exactly one of {name} and {id}"),
                });
            }
            let doc = format!("The {}, instead of `{id}`.", reference.kind);
            found.push(Reference { field: format!("{path}.{name}"), by_id: Some(id), ..reference });
            field.fields.push(Field { name, doc, ..template.clone() });
        }
        field.fields.push(inner);
    }
    Ok(())
}
