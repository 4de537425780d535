//! Tests how `kflare selftest` finds the account.

use sandbox::cloudflare::Scope;

use super::*;

#[test]
fn the_account_is_that_of_the_zone_and_is_never_guessed() {
    const OTHER: &str = "fedcba9876543210fedcba9876543210";
    in_zone(async |world, _| {
        let found = async |flags: &str| match open(world, world.ways().1, flags).await {
            Ok(account) => account.target.account,
            Err(error) => error.to_string(),
        };
        world.cloudflare.add_account(OTHER, "Other");
        world.cloudflare.add_zone(OTHER, "example.net", Plan::Free);
        world.cloudflare.set_token(TOKEN, Token { accounts: Scope::All, ..Token::all(ACCOUNT_ID) });
        assert_eq!([found("").await, found("--zone example.net").await], [ACCOUNT_ID, OTHER]);
        assert!(found("--zone example.org").await.starts_with("the token sees no zone example.org"));
        world.cloudflare.add_zone(OTHER, ZONE, Plan::Free);
        assert!(found("").await.contains("pass --account-id with one of"));
        assert_eq!(found(&format!("--account-id {ACCOUNT_ID}")).await, ACCOUNT_ID);
    });
}
