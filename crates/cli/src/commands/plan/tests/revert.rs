//! Tests that the plan of a revert shows the records that the operator brings back.

use super::clusters::{perform, with_options};
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{HOST, carry_out, ingress, plan_of, serve};
use super::*;

const ADOPT: &str = "kflare.dev/adoption-policy: adopt";

#[test]
fn a_replaced_record_is_in_the_plan_if_it_returns() {
    let (public, protected) = (
        ingress("tunnel", "web", ADOPT),
        ingress("tunnel", "web", &format!("{ADOPT}, kflare.dev/login: me@example.com")),
    );
    for (kind, content, moved, revert, returns) in [
        ("A", "198.41.0.4", &public, Delete(public.clone()), true),
        ("CNAME", "origin.example.net", &public, Apply(ingress("nginx", "web", "")), true),
        ("A", "198.41.0.4", &protected, Delete(protected.clone()), false),
    ] {
        with_options("", "apply ../ingress_controller/base.yaml", async |runner| {
            perform(runner, &format!("cf create record {HOST} {kind} content={content}")).await;
            serve(&mut runner.world, moved).await;
            let shown = text::changes(&plan_of(&mut runner.world, &revert).await, Style::default());
            let says_so = |line: &str| line.contains(content) && line.contains("as before the adoption");
            assert_eq!(shown.lines().any(says_so), returns, "{shown}");
            carry_out(&mut runner.world, &revert).await;
            let state = if returns { format!("count=1 content={content}") } else { "absent".to_owned() };
            perform(runner, &format!("expect cf record {HOST} {kind} {state}")).await;
        });
    }
}
