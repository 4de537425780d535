//! Expands the keys that stand for several entries of a table: `like`, `or_reference` and `routes.settings`.

use crate::names::snake_case;
use crate::project::parse;
use crate::table::{Field, Reference, Rule, Table, Type};
use crate::{Source, TableError};

/// The field that `or_reference` adds.
const REFERENCE: &str = r#"
type = "object"
fields = [
  { name = "name", type = "string", doc = "Its name.", required = true, min_length = 1, max_length = 253 },
  { name = "namespace", type = "string", doc = "Its namespace, if it is another one.", min_length = 1, max_length = 63 },
]
"#;

pub(crate) fn table(table: &mut Table, source: &Source) -> Result<(), TableError> {
    for at in 0..table.spec.len() {
        if let Some(model) = table.spec.iter().find(|it| Some(&it.name) == table.spec[at].like.as_ref()) {
            (table.spec[at].item, table.spec[at].fields) = (model.item.clone(), model.fields.clone());
        }
    }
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
            field.rules.push(Rule {
                rule: format!("has(self.{name}) != has(self.{id})"),
                message: format!("{name}: set exactly one of {name} and {id}"),
            });
            let doc = format!("The {}, instead of `{id}`.", reference.kind);
            found.push(Reference { field: format!("{path}.{name}"), by_id: Some(id), ..reference });
            field.fields.push(Field { name, doc, ..template.clone() });
        }
        field.fields.push(inner);
    }
    Ok(())
}
