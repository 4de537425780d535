//! Tests that the records of external-dns are recognized, whatever its settings.

const HERITAGE: &str = "heritage=external-dns,external-dns/owner=default";

/// Values of `--txt-prefix` and `--txt-suffix`, with `%` for `%{record_type}`.
const PREFIXES: [&str; 14] = [
    "",
    "txt.",
    "txt-",
    "k8s",
    "k8s.main.",
    "_edns.",
    "external-dns-",
    "%-abc-.",
    "_owner.%.",
    "%.",
    "%-txt.",
    "txt-%-",
    "foo%",
    "%foo",
];
const SUFFIXES: [&str; 8] = ["-txt", "txt", "_edns", ".txt", "-txt.foo", "-%", ".%.own", "%foo"];

/// Hosts of external-dns, and records beside them that it does not own.
const HOSTS: [(&str, &str); 6] = [
    ("www.example.com", "cname"),
    ("my-app.example.com", "a"),
    ("a-b.dev.example.com", "aaaa"),
    ("*.dev.example.com", "a"),
    ("example.com", "a"),
    ("mail.example.com", "mx"),
];
const OTHERS: [(&str, &str); 6] = [
    ("app.example.com", "a"),
    ("my.example.com", "a"),
    ("dev.example.com", "a"),
    ("my-app.example.com", "aaaa"),
    ("example.com", "txt"),
    ("*.example.com", "a"),
];

/// The name of an ownership record. The old format has no type.
fn claim((host, record_type): (&str, &str), (prefix, suffix): (&str, &str), wildcard: &str) -> String {
    let (label, rest) = host.split_once('.').unwrap();
    let typed = if record_type.is_empty() || [prefix, suffix].concat().contains('%') { "" } else { "%-" };
    format!("{prefix}{typed}{}{suffix}.{rest}", label.replace('*', wildcard)).replace('%', record_type)
}

/// Returns whether each record is skipped, and the notes.
fn skipped(records: &[(&str, &str)], claims: &[String], content: &str) -> (Vec<bool>, Vec<String>) {
    let data = |record_type| match record_type {
        "a" => "192.0.2.1",
        "aaaa" => "2001:db8::1",
        "mx" => "1 m",
        _ => "x",
    };
    let lines =
        records.iter().map(|(host, record_type)| format!("{host}. {record_type} {}\n", data(*record_type)));
    let file: String =
        lines.chain(claims.iter().map(|name| format!("{name}. TXT \"{content}\"\n"))).collect();
    let inventory = crate::export::zone_file::read("a", &file, Some("example.com")).unwrap();
    (inventory.objects[2..][..records.len()].iter().map(|it| !it.is_exportable()).collect(), inventory.notes)
}

fn affixes() -> impl Iterator<Item = (&'static str, &'static str)> {
    PREFIXES.map(|it| (it, "")).into_iter().chain(SUFFIXES.map(|it| ("", it)))
}

#[test]
fn each_affix_and_wildcard_replacement_marks_its_own_records_only() {
    let mut wrong = Vec::new();
    for (affix, wildcard) in affixes().flat_map(|it| ["*", "star", "xyz"].map(|word| (it, word))) {
        let claims = HOSTS.map(|host| claim(host, affix, wildcard));
        let (found, _) = skipped(&[HOSTS, OTHERS].concat(), &claims, HERITAGE);
        wrong.extend((found != [[true; 6], [false; 6]].concat()).then(|| format!("{claims:?} {found:?}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_single_host_is_found_in_the_old_and_the_new_format() {
    for (affix, record_type) in affixes().flat_map(|it| [(it, "a"), (it, "")]) {
        let name = claim(("my-app.example.com", record_type), affix, "");
        // The old format makes no valid name of a type that is a whole label.
        if !name.starts_with('.') && !name.contains("..") {
            let (found, _) = skipped(
                &[&[HOSTS[1], HOSTS[4]], &OTHERS[..]].concat(),
                std::slice::from_ref(&name),
                HERITAGE,
            );
            assert_eq!(found, [&[true], &[false; 7][..]].concat(), "{name}");
        }
    }
}

#[test]
fn an_ownership_record_without_its_record_gets_a_note_and_marks_no_other() {
    for orphan in ["a-gone", "gone", "a-old-app", "a-app-old", "a-gone.dev", "cname-app", "aaaa-app"] {
        let claims = ["cname-www", orphan].map(|it| format!("{it}.example.com"));
        let (found, notes) = skipped(&[HOSTS[0], HOSTS[4], OTHERS[0], OTHERS[2]], &claims, HERITAGE);
        assert_eq!(found, [true, false, false, false], "{orphan}");
        assert!(
            notes.len() == 1 && notes[0].contains(&claims[1]) && notes[0].contains("matches no record"),
            "{notes:?}"
        );
    }
}

#[test]
fn an_encrypted_ownership_record_is_recognized_by_its_name_and_length() {
    let found = |name: &str, bytes: usize| {
        skipped(&[HOSTS[1]], &[format!("{name}.example.com")], &"YWJj".repeat(bytes / 3)).0[0]
    };
    assert_eq!([found("a-my-app", 120), found("a-my-app", 66), found("my-app", 120)], [true, false, false]);
}
