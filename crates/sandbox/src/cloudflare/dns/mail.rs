//! The records that Email Routing adds to a zone. It locks the MX and DKIM records, but not the SPF record.

use serde_json::json;

use super::fields;
use super::kind::RecordType::{self, Mx, Txt};
use super::record::Fields;
use super::transaction::Desk;
use crate::cloudflare::envelope::ApiErrors;

const SPF: &str = "\"v=spf1 include:_spf.mx.cloudflare.net ~all\"";
const DKIM: &str = "\"v=DKIM1; h=sha256; k=rsa; p=c2FuZGJveA==\"";

impl Desk<'_> {
    fn at_apex(&self, kind: RecordType, has: fn(&str) -> bool) -> Vec<String> {
        let records = self.zone.records.of_type(&self.zone.name, kind);
        records.filter(|it| has(&it.fields.content)).map(|it| it.id.clone()).collect()
    }

    pub(in crate::cloudflare) fn add_mail_records(&mut self) -> Result<(), ApiErrors> {
        if !self.at_apex(Mx, |host| !host.ends_with(".mx.cloudflare.net")).is_empty() {
            return Err(ApiErrors::single(409, 2008, "Non-Cloudflare MX records exist"));
        }
        let spf = json!({ "type": "TXT", "name": "@", "content": SPF });
        match self.at_apex(Txt, |text| text.trim_start_matches('"').starts_with("v=spf1")).as_slice() {
            [] => self.create(&spf)?,
            // A user of the Terraform provider reports that their own record was replaced.
            [id] => self.merge(id, &spf)?,
            _ => return Err(ApiErrors::single(409, 2026, "Multiple SPF records exist")),
        };
        self.at_apex(Mx, |_| true).iter().try_for_each(|id| self.discard(id).map(drop))?;
        let servers = [(1, 71), (2, 3), (3, 96)].map(|(number, priority)| {
            let host = format!("route{number}.mx.cloudflare.net");
            json!({ "type": "MX", "name": "@", "content": host, "priority": priority })
        });
        let dkim = json!({ "type": "TXT", "name": "cf2024-1._domainkey", "content": DKIM });
        for body in servers.iter().chain([&dkim]) {
            self.insert(Fields { routes_mail: true, ..fields::of_body(body, None, None, self.setting())? })?;
        }
        Ok(())
    }

    pub(in crate::cloudflare) fn remove_mail_records(&mut self) -> Result<(), ApiErrors> {
        let mut ids = self.at_apex(Txt, |text| text == SPF);
        ids.extend(self.zone.records.iter().filter(|it| it.fields.routes_mail).map(|it| it.id.clone()));
        Ok(ids.iter().try_for_each(|id| self.discard(id).map(drop))?)
    }
}
