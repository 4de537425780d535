//! Tests the checks of `[scenarios]`. The golden files show the scenarios themselves.

use expect_test::expect;

use super::errors::{check, load};

const EDIT: &str = "edit = { size = 2, shape = \"SQUARE\" }";

#[test]
fn the_edit_must_change_a_field() {
    check(
        EDIT,
        "edit = { size = 1, shape = \"round\" }",
        &expect!["kinds/red_widget.toml: scenarios: `edit` must change a mutable field of the last sample"],
    );
    check(
        EDIT,
        "edit = { sise = 2 }",
        &expect![
            "kinds/red_widget.toml: scenarios.edit: there is no field spec.sise; add it to the table or correct the name"
        ],
    );
}

#[test]
fn a_value_that_the_table_does_not_give_must_be_stated() {
    check(
        EDIT,
        "edit = { grade = 2 }",
        &expect![
            "kinds/red_widget.toml: scenarios: add `before` and `after`: the fields of Cloudflare's object before and after the edit"
        ],
    );
    assert!(load(EDIT, "edit = { grade = 2 }\nbefore = { grade = 1 }").is_ok());
}

#[test]
fn the_sample_must_refer_to_other_samples() {
    check(
        "shelfRef = { name = \"top\" }",
        "shelfRef = { name = \"low\" }",
        &expect!["kinds/red_widget.toml: scenarios: shelfRef of the last sample must name a sample of Shelf"],
    );
}

#[test]
fn the_sample_must_set_the_key() {
    check(
        "[samples.spec]\nsize = 1",
        "[samples.spec]",
        &expect![
            "kinds/red_widget.toml: scenarios: they use the last sample, which must set the key fields; apply what it `requires` in `setup`"
        ],
    );
}

#[test]
fn a_kind_without_claims_has_no_stock_scenarios() {
    check(
        "claims = true",
        "claims = false",
        &expect![
            "kinds/red_widget.toml: scenarios: stock scenarios need a managed kind with a parent, claims and a sample; remove the section"
        ],
    );
}
