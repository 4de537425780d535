//! Compares a kind table with an OpenAPI document: its routes here, and its fields in `fields`.

mod fields;

use std::fmt;

use anyhow::Result;
use kindgen::project::Kind;
use kindgen::table::{List, Table, Update};

use super::openapi::{Document, Endpoint};

/// The result of comparing one table.
pub(super) struct Report {
    title: String,
    /// The place in the table, and how it differs.
    differences: Vec<(String, String)>,
    /// What the API offers beyond the table, and what could not be compared. These are not faults.
    notes: Vec<String>,
}

/// The endpoints that carry a kind's fields. One is `None` if the kind does not call it or the document lacks it.
struct Endpoints {
    list: Option<Endpoint>,
    read: Option<Endpoint>,
    create: Option<Endpoint>,
    update: Option<Endpoint>,
}

struct Comparison<'c> {
    table: &'c Table,
    document: &'c Document,
    report: Report,
}

pub(super) fn report(kind: &Kind, document: &Document) -> Result<Report> {
    let title = format!("{} ({})", kind.table.kind, kind.path);
    let report = Report { title, differences: Vec::new(), notes: Vec::new() };
    let mut comparison = Comparison { table: &kind.table, document, report };
    let endpoints = comparison.main_routes()?;
    comparison.other_routes()?;
    comparison.parameters(&endpoints);
    if kind.table.api_use().has_one_body {
        fields::compare(&kind.table, &endpoints, &mut comparison.report);
    }
    Ok(comparison.report)
}

impl Comparison<'_> {
    /// Returns an endpoint that the table needs, and reports it if it is missing.
    fn route(&mut self, place: &str, method: &str, path: &str) -> Result<Option<Endpoint>> {
        let endpoint = self.document.endpoint(method, path)?;
        if endpoint.is_none() {
            let others = match self.document.methods(path).as_slice() {
                [] => String::new(),
                methods => format!(", only {}", methods.join(", ")),
            };
            self.report.differ(place, format!("the API has no {method} {path}{others}"));
        }
        Ok(endpoint)
    }

    fn main_routes(&mut self) -> Result<Endpoints> {
        let routes = &self.table.routes;
        let (collection, item) = (&routes.collection, &routes.item);
        let api = self.table.api_use();
        let mut route = |is_called: bool, place: &str, method: &str, path: &str| {
            if is_called { self.route(place, method, path) } else { Ok(None) }
        };
        let method = if routes.update == Update::Put { "PUT" } else { "PATCH" };
        let (create, updated) = if routes.upsert { ("PUT", collection) } else { ("POST", item) };
        let endpoints = Endpoints {
            list: route(api.lists, "routes.collection", "GET", collection)?,
            create: route(api.creates, "routes.collection", create, collection)?,
            read: route(api.reads, "routes.item", "GET", item)?,
            update: route(routes.update != Update::Never, "routes.update", method, updated)?,
        };
        route(api.deletes, "routes.item", "DELETE", item)?;
        Ok(endpoints)
    }

    fn other_routes(&mut self) -> Result<()> {
        let (table, routes) = (self.table, &self.table.routes);
        let usage = routes.batch.as_ref().and_then(|batch| batch.usage.as_ref());
        // Such a secret cannot be read, and the path rotates it.
        let is_issued_once = table.issued.as_ref().is_some_and(|issued| issued.once.is_some());
        let fixed = [
            ("routes.batch", "POST", routes.batch.as_ref().map(|batch| &batch.path)),
            ("routes.batch.usage", "GET", usage.map(|usage| &usage.path)),
            ("routes.before_delete", "DELETE", routes.before_delete.as_ref().map(|call| &call.path)),
            ("secret.verify", "GET", table.secret.as_ref().map(|secret| &secret.verify)),
            (
                "issued.path",
                if is_issued_once { "POST" } else { "GET" },
                table.issued.as_ref().map(|issued| &issued.path),
            ),
        ];
        for (place, method, path) in fixed {
            path.map(|path| self.route(place, method, path)).transpose()?;
        }
        for (place, method, path) in table.api_use().requests {
            self.route(place, method, path)?;
        }
        for field in &table.spec {
            let Some(call) = &field.own_call else { continue };
            let place = format!("spec.{}.own_call", field.name);
            let method = format!("{:?}", call.method).to_uppercase();
            if let Some(entries) = &call.entries {
                self.route(&place, "POST", &entries.collection)?;
                self.route(&place, "DELETE", &entries.item)?;
            }
            let write =
                self.route(&place, &method, call.entries.as_ref().map_or(&call.path, |it| &it.item))?;
            if write.is_some_and(|write| write.body.at(&call.body).is_none()) {
                self.report.differ(&place, format!("the request has no {}", call.body));
            }
            if let Some(own) = &call.read
                && let Some(read) = self.route(&place, "GET", &call.path)?
                && let Some(size) = own.page_size.filter(|_| own.list.is_none())
            {
                self.paging(&place, &read, "cursor", size);
            }
            call.operation
                .as_ref()
                .map(|operation| self.route(&place, "GET", &operation.path))
                .transpose()?;
        }
        Ok(())
    }

    fn paging(&mut self, place: &str, list: &Endpoint, parameter: &str, size: u32) {
        if !list.query.contains_key(parameter) {
            self.report.differ(place, format!("the list has no query parameter `{parameter}`"));
        }
        let max = list.query.get("per_page").and_then(|per_page| per_page.max);
        if let Some(max) = max.filter(|max| *max < i64::from(size)) {
            self.report.differ(place, format!("the page size is {size}, but the API allows at most {max}"));
        }
    }

    fn parameters(&mut self, endpoints: &Endpoints) {
        let routes = &self.table.routes;
        let lacks = |endpoint: &Option<Endpoint>, header: &str| {
            endpoint.as_ref().is_some_and(|endpoint| !endpoint.headers.contains(&header.to_lowercase()))
        };
        for (header, _) in routes.headers.iter().filter(|(header, _)| lacks(&endpoints.create, header)) {
            self.report.differ("routes.headers", format!("a create has no header `{header}`"));
        }
        for field in &self.table.spec {
            if let Some(header) =
                field.update_header.as_ref().filter(|header| lacks(&endpoints.update, header))
            {
                self.report
                    .differ(&format!("spec.{}", field.name), format!("an update has no header `{header}`"));
            }
        }
        let Some(list) = &endpoints.list else { return };
        match (routes.list, routes.page_size) {
            (List::Pages, Some(size)) => self.paging("routes.page_size", list, "page", size),
            (List::Cursor, Some(size)) => self.paging("routes.page_size", list, "cursor", size),
            _ if list.query.contains_key("page") || list.query.contains_key("cursor") => {
                self.report.differ(
                    "routes.list",
                    "the list has pages, so kflare would see only the first".to_owned(),
                );
            }
            _ => {}
        }
        for (place, pairs) in [("routes.lookup", &routes.lookup), ("routes.filter", &routes.filter)] {
            for (name, _) in pairs.iter().filter(|(name, _)| !list.query.contains_key(name)) {
                self.report.differ(place, format!("the list has no query parameter `{name}`"));
            }
        }
    }
}

impl Report {
    pub(super) fn differs(&self) -> bool {
        !self.differences.is_empty()
    }

    fn differ(&mut self, place: &str, how: String) {
        let difference = (place.to_owned(), how);
        if !self.differences.contains(&difference) {
            self.differences.push(difference);
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.differences.len() {
            0 => writeln!(out, "{}: no differences", self.title)?,
            1 => writeln!(out, "{}: 1 difference", self.title)?,
            count => writeln!(out, "{}: {count} differences", self.title)?,
        }
        for (place, how) in &self.differences {
            writeln!(out, "  {place}: {how}")?;
        }
        self.notes.iter().try_for_each(|note| writeln!(out, "  note: {note}"))
    }
}
