//! Turns the API server's rejection of a manifest into error messages with the file, the line and, for a misspelled
//! field or kind, the closest valid name.

use std::fmt;

use kinds::names;
use kinds::spelling::nearest;
use routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE, REFERENCE_GRANT};
use sandbox::kubernetes::{Reason, Status};
use serde_json::Value;

use super::{Location, Manifest, field, scalar};
use crate::output::shell::quoted;
use crate::output::terminal;

/// The text that precedes each unknown field in the API server's message.
const UNKNOWN: &str = "unknown field \"";

/// The text in the API server's message about a value of the wrong type.
const WRONG_TYPE: &str = "must be of type";

/// The field name that the API server reports for an error that concerns no particular field.
const NO_FIELD: &str = "<nil>";

/// The maximum length of one message. It fits kflare's longest validation message, and is needed because the API server
/// quotes rejected values in full.
const MESSAGE_CHARACTERS: usize = 1_000;

/// The API group of Ingresses.
const NETWORKING: &str = "networking.k8s.io";

/// The API groups of the stable and the experimental kinds of Gateway API.
const GATEWAY_API: &str = "gateway.networking.k8s.io";
const GATEWAY_API_EXPERIMENTAL: &str = "gateway.networking.x-k8s.io";

/// The kinds of Kubernetes and Gateway API that kflare reads, each with its API version.
const READ_KINDS: [(&str, &str); 10] = [
    (HTTP_ROUTE.api_version, HTTP_ROUTE.kind),
    (GATEWAY.api_version, GATEWAY.kind),
    (GATEWAY_CLASS.api_version, GATEWAY_CLASS.kind),
    (REFERENCE_GRANT.api_version, REFERENCE_GRANT.kind),
    ("networking.k8s.io/v1", "Ingress"),
    ("networking.k8s.io/v1", "IngressClass"),
    ("v1", "Service"),
    ("v1", "Secret"),
    ("v1", "ConfigMap"),
    ("v1", "Namespace"),
];

/// The reasons why a manifest is invalid, displayed one per line.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) struct ValidationError(Vec<(Location, String)>);

impl fmt::Display for ValidationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (location, complaint)) in self.0.iter().enumerate() {
            let end = if index + 1 == self.0.len() { "" } else { "\n" };
            // Messages quote user input. Escape it, so that it cannot imitate further lines of output.
            write!(
                f,
                "{location}: {}{end}",
                terminal::cut(&terminal::escaped(complaint), MESSAGE_CHARACTERS)
            )?;
        }
        Ok(())
    }
}

impl ValidationError {
    /// The messages, without their locations.
    pub(crate) fn complaints(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(_, complaint)| complaint.as_str())
    }

    /// An error about the manifest as a whole.
    pub(crate) fn of(manifest: &Manifest, complaint: &str) -> Self {
        Self(vec![(manifest.location.clone(), format!("{}: {complaint}", manifest.title()))])
    }

    /// The error for an unknown kind or API version.
    pub(crate) fn of_kind(manifest: &Manifest) -> Self {
        Self(vec![(manifest.location_of(["kind"].into_iter()), unknown_kind(manifest))])
    }

    /// An error about one field of the manifest.
    pub(crate) fn of_field(manifest: &Manifest, path: &[&str], complaint: &str) -> Self {
        let location = manifest.location_of(path.iter().copied());
        Self(vec![(location, format!("{}: {complaint}", manifest.title()))])
    }

    /// Converts the API server's response, adding the line of each error and suggestions for misspelled names.
    pub(crate) fn read(manifest: &Manifest, status: &Status) -> Self {
        let mut error = Self::of_status(manifest, status);
        let is_rejected = |location: &Location| error.0.iter().any(|(at, _)| at == location);
        let hint = manifest.unrendered().filter(|(location, _)| is_ours(manifest) || is_rejected(location));
        error.0.extend(hint.map(|(location, hint)| (location, format!("{}: {hint}", manifest.title()))));
        error
    }

    fn of_status(manifest: &Manifest, status: &Status) -> Self {
        let unquoted = unquoted(manifest);
        if !unquoted.is_empty() {
            return Self(unquoted);
        }
        let unknown: Vec<&str> =
            status.message.split(UNKNOWN).skip(1).filter_map(|rest| rest.split('"').next()).collect();
        if !unknown.is_empty() {
            return Self(unknown.into_iter().map(|path| unknown_field(manifest, path)).collect());
        }
        if is_unserved(status) {
            return Self::of_kind(manifest);
        }
        if status.reason == Reason::NotFound && status.details.kind == "namespaces" {
            // The commands create each namespace that has a valid name.
            let complaint =
                format!("metadata.namespace is invalid: {}", crate::flags::scope::NAMESPACE_SYNTAX);
            return Self::of_field(manifest, &["metadata", "namespace"], &complaint);
        }
        if status.reason == Reason::RequestEntityTooLarge {
            return Self::too_large(manifest);
        }
        if manifest.object["kind"] == "Secret" {
            return Self::of_secret(manifest, status);
        }
        let causes = &status.details.causes;
        if status.reason != Reason::Invalid || causes.iter().all(|cause| cause.field == NO_FIELD) {
            return Self::of(manifest, &status.message);
        }
        let of_cause = |cause: &sandbox::kubernetes::StatusCause| {
            let location = manifest.location_of(field::parts(&cause.field));
            let kind = manifest.object["kind"].as_str().unwrap_or_default();
            let form = cause.message.contains(WRONG_TYPE).then(|| field::form(kind, &cause.field)).flatten();
            let fix = form.map(|form| format!("; write {form}")).unwrap_or_default();
            (location, format!("{}: {}: {}{fix}", manifest.title(), cause.field, cause.message))
        };
        // Drop the unhelpful cause that only says that some rules were skipped because of another error.
        Self(causes.iter().filter(|cause| cause.field != NO_FIELD).map(of_cause).collect())
    }

    /// The error for an object that etcd cannot store. It names the longest list of the spec.
    fn too_large(manifest: &Manifest) -> Self {
        let fields = manifest.object["spec"].as_object().into_iter().flatten();
        let lists = fields.filter_map(|(name, value)| Some((value.as_array()?.len(), name)));
        let what = lists
            .max()
            .map_or("it".to_owned(), |(count, name)| format!("the {count} entries of spec.{name}"));
        Self::of(
            manifest,
            &format!("the object is too large for the API server; split {what} among several resources"),
        )
    }

    /// The error for a rejected Secret. It names fields only, because the API server's message can quote the whole
    /// Secret, including values that are only in the cluster.
    fn of_secret(manifest: &Manifest, status: &Status) -> Self {
        use base64::Engine as _;
        let is_base64 = |text: &str| {
            base64::engine::general_purpose::STANDARD.decode(text.replace(['\r', '\n'], "")).is_ok()
        };
        let mut errors = Vec::new();
        for field in ["data", "stringData"] {
            for (key, value) in manifest.object[field].as_object().into_iter().flatten() {
                let problem = match value.as_str() {
                    None => "is not a string: put the value in quotes",
                    Some(text) if field == "data" && !is_base64(text) => {
                        "is not base64: encode it, or move it to stringData"
                    }
                    Some(_) => continue,
                };
                errors.extend(Self::of_field(manifest, &[field, key], &format!("{field}.{key} {problem}")).0);
            }
        }
        if !errors.is_empty() {
            return Self(errors);
        }
        let fields: Vec<&str> = status.details.causes.iter().map(|cause| cause.field.as_str()).collect();
        let what = if fields.is_empty() { "the manifest".to_owned() } else { fields.join(", ") };
        Self::of(manifest, &format!("{what} is invalid; `kubectl apply --dry-run=server` shows the details"))
    }
}

/// Finds labels and annotations whose values are not strings, such as an unquoted `true` or `1`. The API server's error
/// names neither the key nor the line.
fn unquoted(manifest: &Manifest) -> Vec<(Location, String)> {
    let of = |field: &'static str, word: &'static str| {
        let entries = manifest.object["metadata"][field].as_object().into_iter().flatten();
        entries.filter(|(_, value)| !value.is_string()).map(move |(name, value)| {
            let location = manifest.location_of(["metadata", field, name].into_iter());
            let said = match value {
                Value::Null => "has no value: use \"\" for an empty string, or remove it".to_owned(),
                Value::Array(_) => format!("is a list: {word} values must be strings"),
                Value::Object(_) => format!("is a mapping: {word} values must be strings"),
                plain => {
                    let is_it = |text: &&str| scalar::resolve(text).as_ref() == Some(plain);
                    let text = manifest.spelling(location.line, name).filter(is_it);
                    let text = text.map_or_else(|| plain.to_string(), str::to_owned);
                    let fixed = plain.as_bool().and_then(|is_on| switch(name, is_on)).unwrap_or(&text);
                    format!(
                        "is {text} without quotes: {word} values must be strings, so write {name}: \"{fixed}\""
                    )
                }
            };
            (location, format!("{}: {word} {name} {said}", manifest.title()))
        })
    };
    of("labels", "label").chain(of("annotations", "annotation")).collect()
}

/// How an annotation that kflare reads spells a boolean, where YAML has many spellings.
fn switch(annotation: &str, is_on: bool) -> Option<&'static str> {
    let annotation = names::ingress::canonical(annotation);
    let is_read = annotation.starts_with(names::GROUP);
    let words =
        if annotation == names::ingress::PROXY_SSL_VERIFY { ["off", "on"] } else { ["false", "true"] };
    is_read.then_some(words[usize::from(is_on)])
}

/// Whether a manifest is probably meant to be a kflare resource: its API group is kflare's or resembles it, or it has
/// one of kflare's kinds and no group.
pub(crate) fn looks_like_kflare_resource(manifest: &Manifest) -> bool {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    let ours = names::GROUP;
    let Some((group, _)) = word("apiVersion").split_once('/') else {
        return kinds::kind(word("kind")).is_some();
    };
    let first = |group: &'_ str| group.split('.').next().unwrap_or_default().to_owned();
    nearest(group, [ours]).is_some() || nearest(&first(group), [first(ours).as_str()]).is_some()
}

/// Whether the API server rejected an object because it does not know its kind or API version.
pub(crate) fn is_unserved(status: &Status) -> bool {
    status.reason == Reason::NotFound && status.message.starts_with("no matches")
}

/// Returns the API version and kind that a manifest probably means, if it is one of [`READ_KINDS`] with a wrong version
/// or a typo. kubectl rejects such a manifest, so skipping it as unrelated would hide an error.
pub(crate) fn misspelled_builtin(manifest: &Manifest) -> Option<(&'static str, &'static str)> {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    let (api_version, kind) = (word("apiVersion"), word("kind"));
    // The group of a custom resource has a dot, and other projects have kinds such as Service too.
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    // TCPRoute is two letters away from HTTPRoute.
    let meant = nearest(kind, READ_KINDS.iter().map(|(_, kind)| *kind).chain(["TCPRoute"]))?;
    let meant = READ_KINDS.into_iter().find(|(_, kind)| *kind == meant)?;
    let is_near = group != GATEWAY_API_EXPERIMENTAL && nearest(group, [NETWORKING, GATEWAY_API]).is_some();
    // Which versions of Gateway API are served depends on the installed CRDs.
    let has_version = meant.0 == api_version || group == GATEWAY_API && meant.0.starts_with(GATEWAY_API);
    ((is_near || !group.contains('.')) && !(has_version && meant.1 == kind)).then_some(meant)
}

/// Whether a manifest has one of kflare's kinds and the supported API version.
pub(crate) fn is_ours(manifest: &Manifest) -> bool {
    manifest.object["apiVersion"] == names::API_VERSION
        && manifest.object["kind"].as_str().is_some_and(|kind| kinds::kind(kind).is_some())
}

fn unknown_field(manifest: &Manifest, path: &str) -> (Location, String) {
    let kind = manifest.object["kind"].as_str().unwrap_or_default();
    let names = field::siblings(kind, path);
    let word = field::parts(path).last().unwrap_or(path);
    let hint = match nearest(word, names.iter().map(String::as_str)) {
        Some(name) => format!("did you mean {name}?"),
        None if names.is_empty() => {
            format!("`kubectl explain {} --recursive` lists the fields", quoted(kind))
        }
        None => format!("valid fields: {}", names.join(", ")),
    };
    (manifest.location_of(field::parts(path)), format!("{}: unknown field {path}; {hint}", manifest.title()))
}

fn unknown_kind(manifest: &Manifest) -> String {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    let (api_version, kind) = (word("apiVersion"), word("kind"));
    let names = || kinds::KINDS.iter().map(|kind| kind.name);
    if names().any(|name| name == kind) {
        return format!("{kind} requires apiVersion {}, not {api_version}", names::API_VERSION);
    }
    match misspelled_builtin(manifest) {
        Some((version, name)) if name == kind => {
            return format!("{kind} requires apiVersion {version}, not {api_version}");
        }
        Some((_, name)) => return format!("unknown kind {kind} in {api_version}; did you mean {name}?"),
        None if !looks_like_kflare_resource(manifest) => {
            return format!("unknown kind {kind} in {api_version}");
        }
        None => {}
    }
    match nearest(kind, names()) {
        Some(name) => format!("unknown kind {kind} in {api_version}; did you mean {name}?"),
        None => {
            let names: Vec<&str> = names().collect();
            format!("unknown kind {kind} in {api_version}; valid kinds: {}", names.join(", "))
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use kinds::names::API_VERSION;

    use crate::manifest;
    use crate::manifest::admission::Admission;

    /// Returns the validation error for a document.
    fn refused(text: &str) -> String {
        let manifests = manifest::parse("a.yaml", text).unwrap();
        let server = Admission::new(Timestamp::UNIX_EPOCH).unwrap();
        server.apply(&manifests[0], None).unwrap_err().to_string()
    }

    #[test]
    fn kinds_that_do_not_exist_are_told_apart() {
        let of = |api_version: &str, kind: &str| {
            refused(&format!("apiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: a}}\n"))
        };
        assert_eq!(
            of("v1", "Sekret"),
            "a.yaml: document 1 (line 2): unknown kind Sekret in v1; did you mean Secret?"
        );
        assert!(of("v1", "Zone").ends_with(&format!("Zone requires apiVersion {API_VERSION}, not v1")));
        assert!(of(API_VERSION, "Zones").ends_with("did you mean Zone?"));
        let names: Vec<&str> = kinds::KINDS.iter().map(|kind| kind.name).collect();
        assert!(of(API_VERSION, "Elephant").ends_with(&format!("valid kinds: {}", names.join(", "))));
    }

    #[test]
    fn the_advice_for_an_unquoted_boolean_is_a_value_that_the_annotation_takes() {
        use kinds::names::ingress::{NO_TLS_VERIFY, PROXY_SSL_VERIFY};
        for (name, written, advised) in [
            (PROXY_SSL_VERIFY, "on", "on"),
            (PROXY_SSL_VERIFY, "false", "off"),
            (NO_TLS_VERIFY, "Yes", "true"),
            ("example.com/a", "Yes", "Yes"),
        ] {
            let said = refused(&format!(
                "apiVersion: v1\nkind: Secret\nmetadata:\n  name: a\n  annotations:\n    {name}: {written}\n"
            ));
            assert!(said.ends_with(&format!("so write {name}: \"{advised}\"")), "{said}");
        }
    }

    #[test]
    fn a_label_or_annotation_without_quotes_is_named_with_its_line() {
        let said = refused(
            "apiVersion: kflare.dev/v1alpha1\nkind: DNSRecord\nmetadata:\n  name: a\n  labels:\n    v: 1.50\n  annotations:\n\
             \x20   kflare.dev/paused: on # now\n    empty:\n    list: [a]\n",
        );
        assert_eq!(
            said.lines().collect::<Vec<_>>(),
            [
                "a.yaml: document 1 (line 6): DNSRecord a: label v is 1.50 without quotes: label values must be strings, \
                 so write v: \"1.50\"",
                "a.yaml: document 1 (line 9): DNSRecord a: annotation empty has no value: use \"\" for an empty string, \
                 or remove it",
                "a.yaml: document 1 (line 8): DNSRecord a: annotation kflare.dev/paused is on without quotes: \
                 annotation values must be strings, so write kflare.dev/paused: \"true\"",
                "a.yaml: document 1 (line 10): DNSRecord a: annotation list is a list: annotation values must be strings",
            ]
        );
    }

    #[test]
    fn a_group_that_is_nearly_ours_is_meant_and_another_is_not() {
        let meant = |api_version: &str, kind: &str| {
            let text = format!("apiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: a}}\n");
            super::looks_like_kflare_resource(&manifest::parse("a.yaml", &text).unwrap()[0])
        };
        for api_version in
            [API_VERSION, "kflare.dev/v1", "kflare.de/v1alpha1", "kflare.io/v1", "kflar.dev/v1alpha1"]
        {
            assert!(meant(api_version, "DNSRecord") && meant(api_version, "X"), "{api_version}");
        }
        assert!(meant("v1alpha1", "DNSRecord") && !meant("v1", "Secret"));
        // OpenShift has a kind of this name, and so have others.
        for api_version in ["ingress.operator.openshift.io/v1", "cloudflare.upbound.io/v1alpha1", "apps/v1"] {
            assert!(!meant(api_version, "DNSRecord"), "{api_version}");
        }
    }

    #[test]
    fn a_kind_that_kflare_reads_is_recognized_under_a_wrong_version() {
        let meant = |(api_version, kind): (&str, &str)| {
            let text = format!("apiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: a}}\n");
            super::misspelled_builtin(&manifest::parse("a.yaml", &text).unwrap()[0]).map(|(_, kind)| kind)
        };
        for version in ["networking.k8s.io/v1beta1", "extensions/v1beta1", "networking.k8.io/v1", "v1"] {
            assert_eq!(meant((version, "Ingress")), Some("Ingress"), "{version}");
        }
        assert_eq!(
            [("core/v1", "Service"), ("v1", "configmap")].map(meant),
            [Some("Service"), Some("ConfigMap")]
        );
        let gateway = "gateway.networking.k8s.io/v1";
        assert_eq!(
            [(gateway, "HttpRoute"), ("networking.k8s.io/v1", "HTTPRoute"), (gateway, "Gatway")].map(meant),
            [Some("HTTPRoute"), Some("HTTPRoute"), Some("Gateway")]
        );
        let others = [
            ("gateway.networking.k8s.io/v1beta1", "HTTPRoute"),
            ("gateway.networking.k8s.io/v1alpha2", "TCPRoute"),
            ("gateway.networking.k8s.io/v1alpha2", "TLSRoute"),
            ("gateway.networking.k8s.io/v1alpha2", "UDPRoute"),
            (gateway, "GRPCRoute"),
            ("networking.istio.io/v1", "Gateway"),
            ("serving.knative.dev/v1", "Service"),
            ("networking.internal.knative.dev/v1alpha1", "Ingress"),
            ("networking.k8s.io/v1", "ServiceCIDR"),
            ("v1", "ServiceAccount"),
            ("v1", "Node"),
        ];
        for valid in others.into_iter().chain(super::READ_KINDS) {
            assert_eq!(meant(valid), None, "{valid:?}");
        }
    }

    #[test]
    fn a_wrong_form_a_variable_and_a_long_list_come_with_their_fix() {
        let of = |kind: &str, spec: &str| {
            let account = "accountRef: {name: main}";
            refused(&format!(
                "apiVersion: {API_VERSION}\nkind: {kind}\nmetadata: {{name: a, namespace: default}}\n\
                 spec:\n  name: a\n  {account}\n  {spec}\n"
            ))
        };
        let said = of("AccessGroup", "include: [{email: ada@example.com}]");
        assert!(said.ends_with("; write email: {email: …}"), "{said}");
        let said = of("Zone", "type: ${TYPE}");
        assert!(said.lines().last().unwrap().contains("(line 7): Zone default/a: ${…} looks like"), "{said}");
        let target = format!("https://example.com/{}", "a".repeat(1_000));
        let item = |n| format!("{{sourceURL: example.com/{n}, targetURL: '{target}'}}");
        let said =
            of("BulkRedirectList", &format!("items: [{}]", Vec::from_iter((0..2_000).map(item)).join(",")));
        assert!(said.ends_with("split the 2000 entries of spec.items among several resources"), "{said}");
    }

    #[test]
    fn names_of_others_do_not_look_like_lines_of_ours() {
        let said = refused("apiVersion: v1\nkind: Namespace\nmetadata: {name: \"a\\nerror: b\"}\n");
        assert!(said.lines().all(|line| line.starts_with("a.yaml: document 1")), "{said}");
    }
}
