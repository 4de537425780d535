//! Pagination as a state machine: builds the request for the next page from the previous response, and always
//! terminates.
//!
//! The caller sends the requests, and chooses the pagination style and the page size.

use crate::envelope::{ListResponse, PageInfo};
use crate::error::{ApiError, InvalidBody};
use crate::items::Items;
use crate::limits::PAGES_MAX;
use crate::request::Request;
use std::collections::BTreeSet;

/// The state of a paginated list request.
///
/// # Flow
/// Send the request from [`Pages::first`]. Pass each response to [`Pages::next`] and send the request that it returns,
/// until it returns `None`. Then call [`Pages::finish`].
///
/// # Guarantees
/// It makes at most [`PAGES_MAX`] requests. An item that appears on two pages, because the list changed between
/// requests or the server repeated a page, is kept once.
#[derive(Clone, Debug)]
pub struct Pages {
    request: Request,
    style: Style,
    per_page: u32,
    page: u32,
    items: Items,
    /// The number of items that the caller has taken already.
    taken: usize,
    last_page_at: usize,
    ids: BTreeSet<String>,
    cursors: BTreeSet<String>,
    /// The `total_count` of the first page that had one.
    total: Option<u64>,
    complete: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Style {
    Page,
    Cursor,
    First,
}

/// The result of reading all pages of a list.
#[derive(Clone, Debug, PartialEq)]
pub struct ListResult {
    /// The items in the server's order.
    pub items: Items,
    /// Whether the list fit on one page. Only then does a missing item prove that the object does not exist, because
    /// items can move between pages while they are read.
    pub one_page: bool,
    /// False if items may be missing: a page was repeated, there are fewer items than `total_count`, or that count changed
    /// between two pages.
    pub complete: bool,
}

impl ListResult {
    /// Returns the items, for a caller that takes an unlisted object as absent.
    ///
    /// # Errors
    /// Fails if items may be missing.
    pub fn whole(self) -> Result<Items, ApiError> {
        if self.complete { Ok(self.items) } else { Err(unusable(InvalidBody::IncompleteList)) }
    }
}

/// The reason pagination failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PageError {
    /// The list has more than [`PAGES_MAX`] pages.
    #[error("the list has more than {PAGES_MAX} pages")]
    TooManyPages,
}

impl From<PageError> for ApiError {
    fn from(error: PageError) -> Self {
        match error {
            PageError::TooManyPages => unusable(InvalidBody::EndlessList),
        }
    }
}

/// The error for a list of which every page was answered with success.
fn unusable(defect: InvalidBody) -> ApiError {
    ApiError { defect: Some(defect), ..ApiError::new(200, Vec::new()) }
}

impl Pages {
    /// Starts a list that uses page numbers (`page`, `per_page`), as zones, DNS records, tunnels and most others do.
    pub fn new(request: Request, per_page: u32) -> Self {
        let request = request.set_query("per_page", per_page.to_string());
        Pages::start(request, per_page, Style::Page)
    }

    /// Starts a list that uses cursors, as R2 buckets, rulesets and list items do. The page size parameter differs
    /// between these APIs, so `request` must already contain it.
    pub fn cursor(request: Request) -> Self {
        Pages::start(request, 0, Style::Cursor)
    }

    /// Starts a list of which only the first page is read. The result is incomplete if that has a cursor.
    pub fn first_only(request: Request) -> Self {
        Pages::start(request, 0, Style::First)
    }

    fn start(request: Request, per_page: u32, style: Style) -> Self {
        Pages {
            request,
            style,
            per_page,
            page: 1,
            items: Items::default(),
            taken: 0,
            last_page_at: 0,
            ids: BTreeSet::new(),
            cursors: BTreeSet::new(),
            total: None,
            complete: true,
        }
    }

    /// Returns the request for the first page. It has no `page` parameter, because 1 is the default.
    pub fn first(&self) -> Request {
        self.request.clone()
    }

    /// Consumes the response to the last request. Returns the next request, or `None` after the last page.
    ///
    /// # Errors
    /// [`PageError`]. The items read so far must then not be used as if they were the whole list.
    pub fn next(&mut self, answer: ListResponse) -> Result<Option<Request>, PageError> {
        let info = answer.page.unwrap_or_default();
        let count = answer.items.len();
        let fresh = self.keep(answer.items, answer.ids);
        let next = match self.style {
            Style::Page => self.next_page(count, fresh, &info),
            // A list that has no paging today may get pages.
            Style::Cursor if info.cursor.is_none() && info.total_pages > Some(1) => {
                self.next_page(count, fresh, &info)
            }
            Style::Cursor => self.next_cursor(&info),
            Style::First => {
                self.complete &= info.cursor.is_none();
                None
            }
        };
        if next.is_none() {
            let total = info.total_count.unwrap_or(0);
            self.complete &= (self.taken + self.items.len()) as u64 >= total;
            return Ok(None);
        }
        if self.page >= PAGES_MAX {
            return Err(PageError::TooManyPages);
        }
        self.page += 1;
        Ok(next)
    }

    /// Returns the items so far and forgets them, for a caller that does not need a long list in memory.
    pub fn take(&mut self) -> Items {
        (self.taken, self.last_page_at) = (self.taken + self.items.len(), 0);
        std::mem::take(&mut self.items)
    }

    /// Returns the collected items.
    pub fn finish(self) -> ListResult {
        ListResult { items: self.items, one_page: self.page == 1, complete: self.complete }
    }

    /// Stores the items that have not been seen yet, and returns whether there were any.
    fn keep(&mut self, items: Items, ids: Vec<Option<String>>) -> bool {
        let before = self.items.len();
        if self.page > 1 && self.is_last_page(&items) {
            return false;
        }
        let is_new = Vec::from_iter(ids.into_iter().map(|id| id.is_none_or(|id| self.ids.insert(id))));
        if before == 0 && !is_new.contains(&false) {
            // Most lists have one page, and its copy could take megabytes.
            self.items = items;
        } else {
            let new = is_new.into_iter().enumerate().filter(|(_, is_new)| *is_new);
            new.filter_map(|(at, _)| items.text(at)).for_each(|text| self.items.push(text));
        }
        self.last_page_at = before;
        self.items.len() > before
    }

    /// Returns true if these are the items stored from the previous page. A server may repeat its last page when a page
    /// past the end is requested.
    fn is_last_page(&self, items: &Items) -> bool {
        let kept = self.last_page_at..self.items.len();
        kept.len() == items.len() && kept.zip(0..).all(|(kept, at)| self.items.text(kept) == items.text(at))
    }

    fn next_page(&mut self, count: usize, fresh: bool, info: &PageInfo) -> Option<Request> {
        // A deletion moves an item onto a page that was already read. The number of items then still equals the last count.
        if let Some(total) = info.total_count {
            self.complete &= *self.total.get_or_insert(total) == total;
        }
        let page = u64::from(self.page);
        // The server may apply a smaller page size than requested, so prefer the size that it reports.
        let per_page = info.per_page.filter(|n| *n > 0).unwrap_or(u64::from(self.per_page));
        let pages = match (info.total_pages, info.total_count) {
            (Some(pages), _) if pages > 0 => Some(pages),
            (_, Some(total)) if total > 0 && per_page > 0 => Some(total.div_ceil(per_page)),
            _ => None,
        };
        let more = match pages {
            Some(pages) => page < pages,
            None => count as u64 >= per_page,
        };
        if !more {
            return None;
        }
        if !fresh {
            self.complete = false;
            return None;
        }
        Some(self.request.clone().set_query("page", (page + 1).to_string()))
    }

    fn next_cursor(&mut self, info: &PageInfo) -> Option<Request> {
        let cursor = info.cursor.as_ref()?;
        if !self.cursors.insert(cursor.clone()) {
            self.complete = false;
            return None;
        }
        Some(self.request.clone().set_query("cursor", cursor.clone()))
    }
}

#[cfg(test)]
mod tests;
