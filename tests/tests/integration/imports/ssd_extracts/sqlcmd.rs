//! Liquidlogic's tables behind a stand-in for `sqlcmd`.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use chrono::{Days, NaiveDate, Utc};

/// A fake `sqlcmd`: prints the file of the first table that the query names, and fails if there is none.
const SQLCMD: &str = r#"#!/bin/bash
[[ "$*" == "-Nm -b -r1 -k1 -W -s | -Q "* && "$*" =~ FROM\ SSD_SCHEMA\.([a-z_]+) ]] && exec cat "$TABLES/${BASH_REMATCH[1]}"
"#;

/// The headings, and each child's rows. `#` is the child's id, and `@N` the day N days ago.
pub(super) const TABLES: [(&str, &str, &[&str]); 10] = [
    (
        "person",
        "pers_person_id|pers_legacy_id|pers_forename|pers_surname|pers_sex|pers_dob",
        &["#|#|Wren|Madeup|F|@3000"],
    ),
    (
        "cla_episodes",
        "clae_cla_episode_id|clae_person_id|clae_cla_placement_id|clae_cla_episode_start_date|clae_cla_episode_start_reason|\
        clae_cla_primary_need_code|clae_cla_episode_ceased_date|clae_cla_episode_ceased_reason|clae_cla_id|clae_referral_id|\
        clae_entered_care_date",
        &["1#|#|2#|@270|Started to be looked after|N1|NULL|NULL|3#|4#|@270"],
    ),
    (
        "legal_status",
        "lega_legal_status_id|lega_person_id|lega_legal_status|lega_legal_status_start_date|lega_legal_status_end_date",
        &["5#|#|Full care order|@270|NULL"],
    ),
    (
        "cla_placement",
        "clap_cla_placement_id|clap_cla_id|clap_person_id|clap_cla_placement_start_date|clap_cla_placement_type|\
        clap_cla_placement_urn|clap_cla_placement_provider|clap_cla_placement_end_date|clap_cla_placement_change_reason",
        &["2#|3#|#|@270|U6|NULL|PR1|NULL|NULL"],
    ),
    (
        "cla_reviews",
        "clar_cla_review_id|clar_cla_id|clar_cla_review_date|clar_cla_review_cancelled|clar_cla_review_participation",
        &["61#|3#|@255|N|PN1", "62#|3#|@180|N|PN1", "63#|3#|@20|N|PN1"],
    ),
    (
        "cla_care_plan",
        "lacp_table_id|lacp_person_id|lacp_cla_care_plan_start_date|lacp_cla_care_plan_end_date|lacp_cla_care_plan_json",
        &[r#"7#|#|@260|NULL|{"RETURN6M": "", "LTFOST18": "Y", "ADOPTION": ""}"#],
    ),
    (
        "permanence",
        "perm_table_id|perm_person_id|perm_adm_decision_date|perm_placement_order_date|perm_matched_date|perm_decision_reversed_date",
        &[],
    ),
    (
        "cla_previous_permanence",
        "lapp_table_id|lapp_person_id|lapp_previous_permanence_option",
        &[],
    ),
    (
        "involvements",
        "invo_involvements_id|invo_person_id|invo_professional_id|invo_professional_role_id|invo_professional_team|\
        invo_involvement_start_date|invo_involvement_end_date",
        &["8#|#|worker-1|Allocated Worker|north|@270|NULL"],
    ),
    (
        "missing",
        "miss_table_id|miss_person_id|miss_missing_episode_start_date|miss_missing_episode_end_date",
        &[],
    ),
];

#[expect(clippy::disallowed_methods, reason = "the script names its folder after the real day")]
pub(super) fn days_ago(days: u64) -> NaiveDate {
    Utc::now().date_naive() - Days::new(days)
}

/// Writes the tables of four children as `sqlcmd` prints them. Only the first `planned` children have a plan.
pub(super) fn fill_tables(folder: &Path, planned: usize) {
    let cell = |cell: &str| match cell.strip_prefix('@') {
        Some(ago) => format!("{} 00:00:00.000", days_ago(ago.parse().unwrap())),
        None => cell.to_owned(),
    };
    for (name, heading, rows) in TABLES {
        let line = heading.replace(|it| it != '|', "-");
        let mut printed = format!("{heading}\n{line}\n");
        for id in (7001..).take(if name == "cla_care_plan" { planned } else { 4 }) {
            for row in rows {
                let cells: Vec<_> =
                    row.replace('#', &id.to_string()).split('|').map(cell).collect();
                printed.push_str(&(cells.join("|") + "\n"));
            }
        }
        std::fs::write(folder.join(format!("ssd_{name}")), printed).unwrap();
    }
    std::fs::write(folder.join("ssd_department"), "dept_team_id\n------------\nnorth\n").unwrap();
}

/// A folder with the stand-in, and with the folder `exports` for temporary files.
pub(super) fn home() -> tempfile::TempDir {
    let home = tempfile::tempdir().unwrap();
    std::fs::create_dir(home.path().join("exports")).unwrap();
    let program = home.path().join("sqlcmd");
    std::fs::write(&program, SQLCMD).unwrap();
    std::fs::set_permissions(program, std::fs::Permissions::from_mode(0o700)).unwrap();
    home
}
