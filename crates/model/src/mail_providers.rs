//! Tells a public mail domain from that of a company.

/// The domains of the large providers that give a mail address to anybody.
const MAIL_PROVIDERS: &str = "\
    126.com 163.com aol.com duck.com fastmail.com foxmail.com free.fr gmail.com gmx.at gmx.ch gmx.com gmx.de gmx.net \
    googlemail.com hey.com hotmail.co.uk hotmail.com hotmail.de hotmail.es hotmail.fr hotmail.it icloud.com libero.it live.co.uk \
    live.com live.de live.fr mac.com mail.com mail.ru mailbox.org me.com msn.com naver.com orange.fr outlook.com outlook.de \
    outlook.es outlook.fr pm.me posteo.de proton.me protonmail.ch protonmail.com qq.com seznam.cz t-online.de tuta.com tuta.io \
    tutanota.com web.de wp.pl yahoo.co.jp yahoo.co.uk yahoo.com yahoo.de yahoo.fr yandex.com yandex.ru ymail.com zoho.com \
    zohomail.com";

/// Returns the domain in lower case, if anybody can get an address there.
pub fn find(domain: &str) -> Option<&'static str> {
    MAIL_PROVIDERS.split(' ').find(|known| known.eq_ignore_ascii_case(domain))
}
