//! Reads the paths of an Ingress as another controller does.

use kinds::json::{as_items, as_text, items};
use kinds::names::ingress::LEGACY_CLASS;
use kinds::resource::Meta;
use kinds::{Key, Resource};
use model::dns::{AllowedNamespaces, host};
use model::path::{Compiles, Matching, Path, PathKind, decoded, escaped, matches_all};

use super::SOURCE;
use super::paths::{self, PathError, Syntax};
use crate::source::foreign;
use crate::types::RouteIdentity;

/// Traefik tries its longest rule first, and writes `PathPrefix` where an exact path has `Path`.
const TRAEFIK_PREFIX_BONUS: usize = "Prefix".len();

/// The controllers whose ways of matching a path differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Controller {
    Traefik,
    /// ingress-nginx, whose installations choose their own controller names, or one that ignores its annotations.
    Other,
}

impl Controller {
    /// Takes the `spec.controller` of an IngressClass.
    pub(crate) fn named(name: &str) -> Self {
        if name.starts_with("traefik.io/") { Self::Traefik } else { Self::Other }
    }
}

/// How a controller compares a path with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Exact,
    /// At least the path and all below it. Traefik also matches `/administrator` with `/admin`.
    Segments,
    /// All that starts with the path.
    Characters,
    Expression,
}

/// The annotations that change how the paths of an Ingress are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PathAnnotations {
    is_nginx_expression: bool,
    /// What Traefik makes of an `ImplementationSpecific` path.
    traefik_matcher: Comparison,
}

impl PathAnnotations {
    pub(super) fn of(metadata: &Meta) -> Self {
        let traefik_matcher = match foreign::traefik_path_matcher(metadata) {
            Some("Path") => Comparison::Exact,
            Some("PathRegexp") => Comparison::Expression,
            _ => Comparison::Characters,
        };
        let is_nginx_expression =
            foreign::uses_regex(metadata) || foreign::rewrite_target(metadata).is_some();
        Self { is_nginx_expression, traefik_matcher }
    }
}

/// A path of an Ingress, with the meaning that its controller gives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ControllerPath<'t> {
    pub(crate) text: &'t str,
    pub(crate) comparison: Comparison,
    pub(crate) controller: Controller,
}

impl<'t> ControllerPath<'t> {
    pub(super) fn new(
        kind: &str,
        text: &'t str,
        annotations: PathAnnotations,
        controller: Controller,
    ) -> Self {
        let comparison = match (kind, controller) {
            ("Exact", _) => Comparison::Exact,
            (_, Controller::Other) if annotations.is_nginx_expression => Comparison::Expression,
            // Traefik would give `/hook` to a shorter path than `/hook/`.
            ("Prefix", _) if text.ends_with('/') => Comparison::Characters,
            ("Prefix", _) => Comparison::Segments,
            (_, Controller::Traefik) => annotations.traefik_matcher,
            (_, Controller::Other) => Comparison::Characters,
        };
        Self { text: if text.is_empty() { "/" } else { text }, comparison, controller }
    }

    /// Of two paths that match a request, the controller takes the one with the higher priority.
    pub(crate) const fn priority(&self) -> usize {
        match (self.controller, self.comparison) {
            (Controller::Traefik, Comparison::Exact) => self.text.len(),
            (Controller::Traefik, _) => self.text.len() + TRAEFIK_PREFIX_BONUS,
            (Controller::Other, Comparison::Exact) => self.text.len() + 1,
            (Controller::Other, _) => self.text.len(),
        }
    }

    /// Returns the position and the expression of the rule that sends its requests, and no others, to the controller.
    pub(crate) fn rule(&self, compiles: Compiles<'_>) -> Result<(Path, Option<String>), PathError> {
        if self.comparison == Comparison::Expression {
            return self.rule_of_expression(compiles);
        }
        if !self.text.starts_with('/') || self.text.contains("//") {
            return Err(PathError::Shape);
        }
        let text = decoded(self.text, "");
        let kind = if self.comparison == Comparison::Exact { PathKind::Exact } else { PathKind::Prefix };
        let path = Path::new(kind, &text);
        let is_by_characters = self.comparison == Comparison::Characters && text != "/";
        let expression =
            if is_by_characters { Some(format!("^{}", escaped(&text))) } else { path.expression() };
        Ok((path, expression))
    }

    /// An expression sorts by the text that its requests start with, so that a closed path below that comes first.
    fn rule_of_expression(&self, compiles: Compiles<'_>) -> Result<(Path, Option<String>), PathError> {
        let matching = match self.controller {
            Controller::Traefik => Matching::Start,
            Controller::Other => Matching::StartIgnoringCase,
        };
        let syntax = Syntax { prefix_is_expression: true, matching };
        let (path, _) = paths::read("ImplementationSpecific", self.text, syntax, compiles)?;
        let (start, root) = (path.literal_start(), Path::new(PathKind::Prefix, "/"));
        Ok(match path.expression() {
            all if matches_all(all.as_deref()) => (root.clone(), root.expression()),
            expression if start.is_empty() => (root, expression),
            expression => (Path::new(PathKind::Prefix, &start), expression),
        })
    }
}

/// The way in which an Ingress names its class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClassName {
    None,
    Field(Key),
    Annotation(Key),
}

impl ClassName {
    pub(crate) fn of(ingress: &Resource) -> Self {
        match (ingress.spec_str("/ingressClassName"), ingress.annotation(LEGACY_CLASS)) {
            (Some(name), _) => Self::Field(Key::new("", name)),
            (None, Some(name)) => Self::Annotation(Key::new("", name)),
            (None, None) => Self::None,
        }
    }

    pub(crate) const fn key(&self) -> Option<&Key> {
        match self {
            Self::None => None,
            Self::Field(key) | Self::Annotation(key) => Some(key),
        }
    }
}

/// What decides which requests a controller gives to an Ingress.
#[derive(Clone, Debug)]
pub(crate) struct Outline {
    pub(crate) route: RouteIdentity,
    pub(crate) class: ClassName,
    pub(crate) shares: Option<AllowedNamespaces>,
    pub(crate) rules: Vec<HostRule>,
    annotations: PathAnnotations,
    is_canary: bool,
}

/// A rule that has a host.
#[derive(Clone, Debug)]
pub(crate) struct HostRule {
    pub(crate) host: String,
    /// The type and the text of each path.
    paths: Vec<(String, String)>,
}

impl HostRule {
    pub(crate) const fn has_no_paths(&self) -> bool {
        self.paths.is_empty()
    }
}

impl Outline {
    pub(crate) fn of(ingress: &Resource) -> Self {
        let rule = |rule: &serde_json::Value| {
            let paths = as_items(&rule["http"]["paths"]).iter();
            let paths = paths.map(|path| (as_text(&path["pathType"]).into(), as_text(&path["path"]).into()));
            Some(HostRule { host: host::read(rule["host"].as_str()?)?, paths: paths.collect() })
        };
        Self {
            route: SOURCE.identity_of(ingress),
            class: ClassName::of(ingress),
            shares: AllowedNamespaces::of(ingress),
            rules: items(&ingress.spec, "rules").iter().filter_map(rule).collect(),
            annotations: PathAnnotations::of(&ingress.metadata),
            is_canary: foreign::is_canary(&ingress.metadata),
        }
    }

    /// The paths of one of its rules. A canary has none of its own, because it only shares those of another Ingress.
    pub(crate) fn paths<'o>(&self, rule: &'o HostRule, controller: Controller) -> Vec<ControllerPath<'o>> {
        if self.is_canary && controller == Controller::Other {
            return Vec::new();
        }
        let paths = rule.paths.iter();
        paths.map(|(kind, text)| ControllerPath::new(kind, text, self.annotations, controller)).collect()
    }
}
