//! Tests the parsing of YAML and JSON manifests, their line numbers, and the errors for unreadable files.

use super::*;

fn error(text: &str) -> String {
    parse("a.yaml", text).unwrap_err().to_string()
}

fn read_files(paths: &[PathBuf]) -> Result<Vec<Manifest>, ManifestError> {
    read(paths, &ManifestArguments::default())
}

#[test]
fn the_samples_are_those_of_deploy() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/samples");
    let found: Vec<_> = source::files(&directory, false)
        .unwrap()
        .into_iter()
        .map(|file| file.file_name().unwrap().to_owned())
        .collect();
    let mut known: Vec<_> = SAMPLES.iter().map(|(name, _)| *name).collect();
    known.sort_unstable();
    assert_eq!(found, known);
    assert!(samples().unwrap().len() >= known.len());
    assert!(SAMPLES.iter().any(|(_, text)| text.contains(kinds::names::TOKEN_PLACEHOLDER)));
}

#[test]
fn documents_know_their_lines() {
    let text = "# first\n---\n\napiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n---\n# nothing\n--- # more\n\
                apiVersion: v1\nkind: Secret\nmetadata: {name: b, namespace: a}\n";
    let manifests = parse("a.yaml", text).unwrap();
    let seen: Vec<_> =
        manifests.iter().map(|manifest| (manifest.location.to_string(), manifest.title())).collect();
    assert_eq!(
        seen,
        [
            ("a.yaml: document 1 (line 4)".to_owned(), "Namespace a".to_owned()),
            ("a.yaml: document 2 (line 10)".to_owned(), "Secret a/b".to_owned()),
        ]
    );
}

#[test]
fn a_list_is_its_items() {
    let list = r#"{"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}},
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "b"}}]}"#;
    assert_eq!(parse("a.json", list).unwrap().len(), 2);
}

#[test]
fn an_item_of_a_list_knows_its_own_line() {
    let item = |name: &str| {
        format!(
            "- apiVersion: v1\n  kind: ConfigMap\n  metadata:\n    name: {name}\n    labels: {{a/b.c: d}}\n"
        )
    };
    let yaml =
        format!("# all\n---\n# of them\napiVersion: v1\nitems:\n{}{}kind: List\n", item("a"), item("b"));
    let json = r#"{"apiVersion": "v1", "kind": "List",
        "items": [
            {"apiVersion": "v1",
                "kind": "ConfigMap", "metadata": {"name": "a", "labels": {
                    "a/b.c": "d"}}},
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "b", "labels": {"a/b.c": "d"}}}
        ]}"#;
    for (text, expected) in [(yaml.as_str(), [(6, 10), (11, 15)]), (json, [(3, 5), (6, 6)])] {
        let lines: Vec<_> = parse("a", text)
            .unwrap()
            .iter()
            .map(|item| {
                let label = ["metadata", "labels", "a/b.c"].into_iter();
                (item.location.line, item.location_of(label).line)
            })
            .collect();
        assert_eq!(lines, expected, "{text}");
    }
}

#[test]
fn an_item_that_lacks_something_is_told_with_its_own_line() {
    let list = "kind: List\napiVersion: v1\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n- kind: ConfigMap\n";
    assert!(error(list).starts_with("a.yaml: document 1 (line 5): apiVersion is missing"), "{}", error(list));
}

#[test]
fn errors_name_file_document_and_line() {
    let good = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: a\n";
    assert_eq!(
        error(&format!("{good}---\nkind: Namespace\n")),
        "a.yaml: document 2 (line 6): apiVersion is missing: an object needs apiVersion, kind and metadata.name"
    );
    assert_eq!(
        error("apiVersion: v1\nkind: Namespace\n"),
        "a.yaml: document 1 (line 1): metadata.name is missing: an object needs apiVersion, kind and metadata.name"
    );
    assert_eq!(
        error(&format!("{good}---\n- a\n")),
        "a.yaml: document 2 (line 6): not an object: every document must be a Kubernetes object with apiVersion and kind"
    );
    let broken = error(&format!("{good}---\nkind: x\nmetadata: [a\n"));
    assert!(broken.starts_with("a.yaml: document 2 (line "), "{broken}");
    assert!(broken.contains(": invalid YAML: "), "{broken}");
    let after = error(&format!("{good}--- {{}}\n"));
    assert!(after.starts_with("a.yaml: document 2 (line 5): only a comment may follow ---"), "{after}");
}

#[test]
fn names_of_others_stay_on_their_line() {
    let failed = parse("a\nb\u{1b}.yaml", "kind: x\n").unwrap_err().to_string();
    assert!(failed.starts_with(r"a\u{a}b\u{1b}.yaml: document 1"), "{failed}");
    let text = "{apiVersion: v1, kind: Namespace, metadata: {name: \"a\\nb\"}}";
    assert_eq!(parse("a.yaml", text).unwrap()[0].title(), r"Namespace a\u{a}b");
    let missing = read_files(&[PathBuf::from("no/such\nfile")]).unwrap_err().to_string();
    assert!(missing.starts_with(r"cannot read no/such\u{a}file: "), "{missing}");
}

#[test]
fn a_path_that_is_not_there_is_named() {
    let error = read_files(&[PathBuf::from("no/such/file.yaml")]).unwrap_err();
    assert_eq!(
        error.to_string(),
        "cannot read no/such/file.yaml: it does not exist: pass a file, a directory or - for standard input"
    );
    let url = read_files(&[PathBuf::from("https://example.com/a.yaml")]).unwrap_err();
    assert_eq!(
        url.to_string(),
        "cannot read manifests from a URL: pipe them in, as in `curl -fsSL https://example.com/a.yaml | kflare plan -f -`"
    );
}

#[test]
fn files_without_objects_are_named() {
    let directory = std::env::temp_dir().join(format!("kflare-no-objects-{}", std::process::id()));
    std::fs::create_dir_all(&directory).unwrap();
    let file = directory.join("a.yaml");
    std::fs::write(&file, "# nothing yet\n").unwrap();
    let error = read_files(std::slice::from_ref(&file)).unwrap_err();
    std::fs::remove_dir_all(&directory).unwrap();
    assert!(matches!(&error, ManifestError::NoObjects(paths) if *paths == [file]), "{error}");
    assert_eq!(read_files(&[]).unwrap(), []);
}

#[test]
fn json_values_one_after_another_are_documents() {
    let of = |name: &str| {
        format!(r#"{{"apiVersion": "v1", "kind": "Namespace", "metadata": {{"name": "{name}"}}}}"#)
    };
    let text = format!("{}\n{}\n---\n{}", of("a"), of("b"), of("c"));
    for file in ["a.json", "standard input"] {
        let manifests = parse(file, &text).unwrap();
        let seen: Vec<_> =
            manifests.iter().map(|m| (m.location.document, m.location.line, m.title())).collect();
        let title = |name: &str| format!("Namespace {name}");
        assert_eq!(seen, [(1, 1, title("a")), (2, 2, title("b")), (3, 4, title("c"))]);
    }
    assert_eq!(parse("a.json", "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n").unwrap().len(), 1);
}

#[test]
fn broken_json_is_told_as_json() {
    let said = |text: &str| parse("a.json", text).unwrap_err().to_string();
    assert_eq!(
        said("{\"kind\": \"x\",\n\"metadata\": [1}\n"),
        "a.json: document 1 (line 2): invalid JSON: column 15 has something unexpected; check the double quotes, commas and brackets"
    );
    let later =
        said("{\"apiVersion\": \"v1\", \"kind\": \"x\", \"metadata\": {\"name\": \"a\"}}\n{\"kind\": }\n");
    assert!(later.contains("(line 2): invalid JSON: column 10 has something unexpected"), "{later}");
}

#[test]
fn a_typed_list_gives_its_items_their_kind_and_their_warnings() {
    let text =
        "apiVersion: v1\nkind: SecretList\nitems:\n- metadata: {name: a}\n- metadata: {name: a, name: b}\n";
    let manifests = parse("a.yaml", text).unwrap();
    assert_eq!(manifests.iter().map(Manifest::title).collect::<Vec<_>>(), ["Secret a", "Secret b"]);
    let notes: Vec<String> = manifests.iter().flat_map(Manifest::notes).collect();
    assert_eq!(
        notes,
        [r#"a.yaml:5: Secret b: the key "name" appears twice in one mapping; the last value is used"#]
    );
}

#[test]
fn the_limits_apply_to_all_documents_together() {
    let object = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
    let aliases = format!("{object}data: {{a: &a {}, b: [{}]}}\n", "x".repeat(50_000), "*a,".repeat(100));
    assert_eq!(parse("a.yaml", &aliases).unwrap().len(), 1);
    assert!(error(&aliases.repeat(120)).contains("document 7 (line 35): anchors and aliases"));
    let item = r#"{"metadata":{"name":"a"}}"#;
    let items = vec![item; budget::OBJECTS_MAX + 1].join(",");
    let many = error(&format!(r#"{{"apiVersion":"v1","kind":"SecretList","items":[{items}]}}"#));
    assert!(
        many.ends_with("the input has more than 50000 objects: pass fewer at a time, such as one zone"),
        "{many}"
    );
}

#[test]
fn directories_and_encodings_are_read_as_kubectl_reads_them() {
    let directory = std::env::temp_dir().join(format!("kflare-recursive-{}", std::process::id()));
    std::fs::create_dir_all(directory.join("b")).unwrap();
    let text =
        |name: &str| format!("\u{feff}apiVersion: v1\r\nkind: Namespace\r\nmetadata: {{name: {name}}}\r\n");
    let utf16 =
        |name, bytes: fn(u16) -> [u8; 2]| text(name).encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
    for (file, bytes) in [
        ("a.yaml", utf16("a", u16::to_le_bytes)),
        ("b/b.yml", utf16("b", u16::to_be_bytes)),
        ("c.json", text("c").into_bytes()),
        ("d.txt", text("d").into_bytes()),
    ] {
        std::fs::write(directory.join(file), bytes).unwrap();
    }
    let names = |recursive| {
        let manifests =
            read(std::slice::from_ref(&directory), &ManifestArguments { recursive, kustomize: None });
        manifests.map(|all| all.iter().map(Manifest::title).collect::<Vec<_>>().join(", "))
    };
    let (flat, deep) = (names(false), names(true));
    std::fs::write(directory.join("kustomization.yaml"), "resources: [a.yaml]\n").unwrap();
    let kustomization = names(false);
    std::fs::remove_dir_all(&directory).unwrap();
    assert_eq!(flat.unwrap(), "Namespace a, Namespace c");
    assert_eq!(deep.unwrap(), "Namespace a, Namespace b, Namespace c");
    assert!(kustomization.unwrap_err().to_string().ends_with("pass its directory with -k instead of -f"));
}

#[test]
fn a_template_that_is_not_yaml_names_the_tool_that_renders_it() {
    for (text, tool) in [
        ("kind: Zone\nname: {{ .Values.name }}\n", "helm template"),
        ("{{- if .Values.on }}\nkind: Zone\n{{- end }}\n", "helm template"),
        ("labels:\n  a: b\n  {{- include \"labels\" . }}\nkind: Zone\n", "helm template"),
        ("kind: Zone\nspec: {name: ${NAME}}\n", "flux envsubst"),
    ] {
        let said = error(text);
        assert!(said.contains(tool) && !said.contains("quotes"), "{said}");
    }
    assert_eq!(["to: https://example.com/${1}", "# {{ .Values }}"].map(template_hint), [None, None]);
}

#[test]
fn utf16_that_was_appended_to_a_file_is_an_error() {
    let object = "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n";
    let appended = format!("---\n{object}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let path = std::env::temp_dir().join(format!("kflare-{}-appended.yaml", std::process::id()));
    std::fs::write(&path, [object.as_bytes(), &appended].concat()).unwrap();
    let found = read_files(std::slice::from_ref(&path));
    std::fs::remove_file(path).unwrap();
    let error = found.unwrap_err().to_string();
    assert!(error.contains("line 4 has a NUL byte, as if UTF-16"), "{error}");
}

#[test]
fn the_output_of_kustomize_has_no_lines() {
    let mut documents = Documents::default();
    let text = "# Rendered\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: a\n";
    documents.parse_rendered("kustomize apps", text).unwrap();
    let location = documents.manifests[0].location_of(["metadata", "name"].into_iter());
    assert_eq!([location.short(), location.to_string()], ["kustomize apps"; 2]);
}

#[test]
fn a_namespace_with_an_invalid_name_is_called_invalid_and_gets_no_command() {
    let admission = Admission::new(jiff::Timestamp::UNIX_EPOCH).unwrap();
    let refusal = |namespace: &str| {
        let text =
            format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a, namespace: {namespace:?}}}\n");
        admission.namespace(namespace);
        admission.apply(&parse("a.yaml", &text).unwrap()[0], None).unwrap_err().to_string()
    };
    for namespace in ["a;touch ran", "Shop", " shop", "a/b", "$(id)", "-n"] {
        let error = refusal(namespace);
        assert!(error.contains("metadata.namespace is invalid") && !error.contains("kubectl"), "{error}");
    }
}

#[test]
fn the_url_in_the_suggested_command_is_quoted() {
    let error = read_files(&["https://example.com/a.yaml?b=1&c=2".into()]).unwrap_err().to_string();
    assert!(error.contains("curl -fsSL 'https://example.com/a.yaml?b=1&c=2' |"), "{error}");
}

#[test]
fn a_file_of_a_directory_is_passed_over_only_if_it_is_no_manifest() {
    use super::encrypted::tests::encrypted;
    let is_read = |name: &str, text: &str| may_have_objects(Path::new(name), text);
    let values = encrypted(serde_json::json!({ "password": "a" }), &["/password"]).to_string();
    let binary = encrypted(serde_json::json!({ "data": "a" }), &["/data"]).to_string();
    for text in ["creation_rules: []\n", "- enabled: true\n", "controller:\n  kind: DaemonSet\n", &values] {
        assert!(!is_read("a.yaml", text), "{text}");
    }
    assert!(!is_read("values.yaml", "scaleTargetRef:\n  apiVersion: apps/v1\n  kind: Deployment\n"));
    for text in ["Kind: Ingress\nmetadata: {name: a}\n", r#"{"apiVersion":"v1","kind":"List"}"#, &binary] {
        assert!(is_read("a.yaml", text), "{text}");
    }
    assert!(is_read("kustomization.yaml", "resources: []\n"));
}

#[test]
fn only_an_object_that_cannot_matter_may_lack_a_name() {
    let hook = |version: &str, kind: &str| {
        parse("a.yaml", &format!("{{apiVersion: {version}, kind: {kind}, metadata: {{generateName: a-}}}}"))
    };
    assert_eq!(hook("batch/v1", "Job").unwrap()[0].title(), "Job a-");
    assert!(
        hook("networking.k8s.io/v1", "Ingress").is_err() && hook(kinds::names::API_VERSION, "Zone").is_err()
    );
}

#[test]
fn a_separator_after_a_carriage_return_alone_is_an_error() {
    let object = "apiVersion: v1\rkind: Namespace\rmetadata: {name: a}\r";
    assert!(error(&format!("{object}---\r{object}")).ends_with("save the file with LF or CRLF"));
}
