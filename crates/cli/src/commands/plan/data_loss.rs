//! Decides whether `--fail-on-data-loss` fails a plan.

use kinds::names::{CONFIRM_EXPIRY, DELETION_POLICY};

use super::action::Action;
use super::finding::Findings;

impl Findings {
    /// Fails the plan for each unconfirmed write that destroys data or more than its own object.
    pub(super) fn refuse_data_loss(&mut self) {
        let mut refusals = Vec::new();
        let confirm = format!("if you mean it, first apply {DELETION_POLICY}: delete");
        for object in self.objects.iter().filter(|object| !object.is_anyway) {
            let member = &object.member;
            if object.is_changed() && object.risks.has_unconfirmed_expiry {
                refusals.push(format!(
                "the change of {member} destroys data; if you mean it, set annotation {CONFIRM_EXPIRY} to the new age in \
                 seconds, or to the new date"
            ));
            }
            if object.is_deletion_confirmed {
                continue;
            }
            if object.is_changed() && object.losses.count() > 0 {
                refusals.push(format!("the change of {member} destroys data; {confirm}"));
            }
            if object.has(|action| matches!(action, Action::Delete(_))) && object.destroys_data() {
                refusals.push(format!(
                "deleting {member} destroys data; to keep it, first apply {DELETION_POLICY}: retain; {confirm}"
            ));
            }
        }
        let unread = self.unread.iter().filter(|unread| unread.may_hold_data);
        refusals.extend(unread.map(|unread| format!("the plan cannot judge all data: {}", unread.sentence)));
        self.refusals = refusals.iter().map(|refusal| format!("--fail-on-data-loss: {refusal}")).collect();
    }
}
