//! Keeps the other spellings of a protected path, such as `/ADMIN` or `/admin;x`, from a public route above it.
//!
//! cloudflared matches a path as it is written, but many origins do not. So the public route gets one more rule for each protected
//! path below it, with that path's token check.

use std::collections::BTreeMap;
use std::sync::Arc;

use model::path::{Matching, Path, PathKind};

use super::Index;
use super::view::RoutingView;
use crate::types::{Exposed, Exposure, RouteState, TokenCheck};

/// The protected paths other than `/`, by host and address.
type Protected = BTreeMap<String, BTreeMap<String, Guarded>>;

struct Guarded {
    /// `None` for a closed path.
    check: Option<TokenCheck>,
    is_exact: bool,
}

impl Index {
    pub(super) fn check_other_spellings(&self, view: &mut RoutingView) {
        let protected = self.protected_addresses(view);
        if protected.is_empty() {
            return;
        }
        let mut by_host = BTreeMap::<&str, Vec<(usize, &Exposure)>>::new();
        for (position, routed) in view.exposed.iter().enumerate() {
            for exposure in routed.exposed.served() {
                if let Some((host, _)) = exposure.host.as_ref().and_then(|host| protected.get_key_value(host))
                {
                    by_host.entry(host).or_default().push((position, exposure));
                }
            }
        }
        let mut added = Vec::new();
        for (host, paths) in &by_host {
            for (address, Guarded { check, is_exact }) in &protected[*host] {
                let Some((position, public)) = public_above(address, paths) else { continue };
                let kind = if *is_exact { PathKind::Exact } else { PathKind::Expression };
                let path = Path { kind, ..Path::regex(address, Matching::AnySpelling) };
                let mut rule = Exposure {
                    expression: path.expression(),
                    path,
                    former: Vec::new(),
                    is_default: false,
                    ..public.clone()
                };
                rule.protect(check.clone());
                added.push((position, rule));
            }
        }
        for (position, rule) in added {
            Arc::make_mut(&mut view.exposed[position].exposed).put(rule);
        }
    }

    fn is_observed(&self, route: &Exposed) -> bool {
        self.row(route.route.key.kind, &route.route.key.key()).is_some_and(|row| row.is_observed)
    }

    fn protected_addresses(&self, view: &RoutingView) -> Protected {
        let mut all = Protected::new();
        // `closed_paths` has wider rules for a published class, and a published Gateway has one login for a host.
        let routes = view.exposed.iter().map(|routed| &routed.exposed).filter(|route| {
            route.access.is_some()
                && route.standing != RouteState::Going
                && (!route.is_paused() || route.address.is_some() && !self.is_observed(route))
                && !route.is_published
                && route.mark_rules.is_none()
        });
        for exposure in routes.flat_map(|route| route.named()).filter(|path| path.is_protected) {
            if let (Some(host), Some(address)) = (&exposure.host, start_of(&exposure.path))
                && !address.is_empty()
            {
                let check = exposure.origin.access.as_deref().cloned();
                let guarded = all.entry(host.clone()).or_default().entry(address.to_ascii_lowercase());
                guarded.or_insert(Guarded { check, is_exact: true }).is_exact &=
                    exposure.path.kind == PathKind::Exact;
            }
        }
        for (key, paths) in &view.login_paths {
            let login = self.topology().applications.as_ref().and_then(|all| all.get(key));
            for address in paths.kept.keys().filter(|address| !address.is_empty()) {
                let check = login.and_then(|login| login.check.clone().ok());
                all.entry(key.name.to_string())
                    .or_default()
                    .insert(address.to_ascii_lowercase(), Guarded { check, is_exact: false });
            }
        }
        all
    }
}

/// Returns the address of a path. A pattern such as `/admin(/|$)(.*)` counts as the path that it starts with, if it matches that.
fn start_of(path: &Path) -> Option<String> {
    if let Some(address) = path.address() {
        return Some(address.to_owned());
    }
    let start = path.literal_start();
    let is_whole = path.matches(&start) || path.matches(&format!("{start}/"));
    (is_whole && Path::new(PathKind::Prefix, &start).address().is_some()).then_some(start)
}

/// Returns the path that would get the other spellings of an address, with the position of its route, if that path is public.
fn public_above<'v>(address: &str, paths: &[(usize, &'v Exposure)]) -> Option<(usize, &'v Exposure)> {
    let below = Path::new(PathKind::Prefix, address);
    let is_above = |exposure: &Exposure| match exposure.path.address() {
        // A route for the same address leaves the other spellings to the route above it. Only `^/admin` also gets `/admin;x`,
        // unless the protected route has that expression too.
        Some(own) if own.eq_ignore_ascii_case(address) => {
            exposure.path.kind == PathKind::Expression
                && !paths
                    .iter()
                    .any(|(_, other)| other.is_protected && other.expression == exposure.expression)
        }
        Some(_) => {
            Path { text: exposure.path.text.to_ascii_lowercase(), ..exposure.path.clone() }.may_cover(&below)
        }
        None => !exposure.is_protected && exposure.path.may_cover(&below),
    };
    let above = paths.iter().filter(|(_, exposure)| is_above(exposure));
    let nearest = above.max_by_key(|(_, exposure)| {
        (exposure.path.address().map_or(0, str::len), !exposure.is_default, !exposure.is_protected)
    })?;
    (!nearest.1.is_protected).then_some(*nearest)
}
