//! Reads whether an object has anything that no manifest brings back, in the places that its kind's `contents` name.

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use kinds::table::{Contents, ContentsRead, Paging};
use model::request::request;
use model::{Context, Member, Observed, ReadFault, ReadResponse, Snapshot, unexpected_response};
use serde_json::{Value, json};

const TABLES: &str = "SELECT name FROM sqlite_master WHERE type = 'table'";

/// The prefixes that SQLite and D1 reserve for their own tables.
const SYSTEM_TABLES: [&str; 2] = ["sqlite_", "_cf_"];

/// The smallest page that a list of keys allows.
const PAGE_SIZE: &str = "10";

/// Why an object is not known to be empty.
pub(super) enum Doubt {
    /// A read shows that it has something.
    HasContents,
    /// Only a query would tell, and a dry run sends none.
    NotQueried,
    /// This read must be made first.
    Unread(Box<Request>, Option<Paging>),
    Failed(ReadFault),
}

/// The reads of one object.
pub(super) struct Probe<'p> {
    pub(super) snapshot: &'p Snapshot,
    pub(super) member: &'p Member,
    pub(super) context: &'p Context<'p>,
    pub(super) external: &'p str,
}

impl<'p> Probe<'p> {
    /// Succeeds if reads show that the object is gone, or has nothing to lose.
    pub(super) fn ensure_empty(&self) -> Result<(), Doubt> {
        let kind = self.member.kind;
        let Some(object) = self.object()? else { return Ok(()) };
        if (kind.hooks.deletion.has_nothing_to_lose)(object) {
            return Ok(());
        }
        for contents in kind.contents {
            let is_empty = match contents.read {
                ContentsRead::Value => self.has_no_value(contents, object)?,
                ContentsRead::List => self.has_no_item(contents)?,
                ContentsRead::Tables => self.has_no_table(contents)?,
            };
            if !is_empty {
                return Err(Doubt::HasContents);
            }
        }
        if kind.contents.is_empty() { Err(Doubt::HasContents) } else { Ok(()) }
    }

    /// Returns the object, unless it is gone. Only its own read can show that, and no 404 from another endpoint.
    fn object(&self) -> Result<Option<&'p Value>, Doubt> {
        let is_read = self.member.external_id() == Some(self.external);
        match &self.member.cloudflare.live {
            Observed::Seen(live, _) if is_read => Ok(Some(live)),
            Observed::Absent(_) if is_read => Ok(None),
            Observed::Failed(fault) if is_read => Err(Doubt::Failed(fault.clone())),
            _ => match self.result(self.get(self.member.kind.routes.item)) {
                Err(Doubt::Failed(ReadFault::Api(error))) if error.class() == ErrorClass::NotFound => {
                    Ok(None)
                }
                result => result.map(Some),
            },
        }
    }

    fn has_no_value(&self, contents: &Contents, object: &Value) -> Result<bool, Doubt> {
        // A list may leave out a value that the object's own read has.
        let is_known = object.pointer(contents.at).is_some() || !self.member.progress.listed;
        if contents.path == self.member.kind.routes.item && is_known {
            return Ok(contents.is_empty_in(object));
        }
        Ok(contents.is_empty_in(self.result(self.get(contents.path))?))
    }

    /// Expired keys leave a page empty although more follow, so a cursor counts too.
    fn has_no_item(&self, contents: &Contents) -> Result<bool, Doubt> {
        let size = if self.member.kind.contents_field().is_some() { "per_page" } else { "limit" };
        let read = self.get(contents.path).map(|call| call.query(size, PAGE_SIZE));
        match self.response(read, Some(Paging::First))? {
            ReadResponse::Many { items, one_page } => Ok(items.is_empty() && *one_page),
            _ => Err(Doubt::Failed(unexpected_response())),
        }
    }

    fn has_no_table(&self, contents: &Contents) -> Result<bool, Doubt> {
        if self.snapshot.deletions.simulated.is_some() {
            return Err(Doubt::NotQueried);
        }
        let query = request(Method::Post, contents.path, self.context, self.external)
            .map(|call| Request { is_read: true, ..call.body(json!({ "sql": TABLES })) });
        let has_tables = has_user_tables(self.result(query)?);
        Ok(!has_tables.ok_or_else(|| Doubt::Failed(unexpected_response()))?)
    }

    fn get(&self, path: &'static str) -> Option<Request> {
        request(Method::Get, path, self.context, self.external)
    }

    fn result(&self, read: Option<Request>) -> Result<&'p Value, Doubt> {
        match self.response(read, None)? {
            ReadResponse::One(result) if !result.is_null() => Ok(result),
            _ => Err(Doubt::Failed(unexpected_response())),
        }
    }

    fn response(&self, read: Option<Request>, paging: Option<Paging>) -> Result<&'p ReadResponse, Doubt> {
        let read = read.ok_or_else(|| Doubt::Failed(unexpected_response()))?;
        match self.snapshot.deletions.responses.get(&(self.context.cred.clone(), read.to_string())) {
            None => Err(Doubt::Unread(Box::new(read), paging)),
            Some(ReadResponse::Failed(fault)) => Err(Doubt::Failed(fault.clone())),
            Some(response) => Ok(response),
        }
    }
}

/// Reads the result of the query for a database's tables. Returns `None` if that has failed.
#[must_use]
pub fn has_user_tables(result: &Value) -> Option<bool> {
    let statement = &result[0];
    if statement["success"] == false {
        return None;
    }
    let is_system = |name: &str| SYSTEM_TABLES.iter().any(|prefix| name.starts_with(prefix));
    Some(statement["results"].as_array()?.iter().any(|row| !row["name"].as_str().is_some_and(is_system)))
}
