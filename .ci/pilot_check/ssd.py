"""Invented SSD tables in SQLite. Run as `ssd.py DATABASE OPTION...`, it stands in for `sqlcmd`."""

import contextlib
import datetime
import os
import sqlite3
import sys

LOGIN = {"SQLCMDSERVER": "SQL_SERVER", "SQLCMDDBNAME": "SQL_DATABASE", "SQLCMDUSER": "SQL_USER", "SQLCMDPASSWORD": "SQL_PASSWORD"}
PLACEHOLDERS = {
    "SQL_SERVER": r"sql.invalid\reports",
    "SQL_DATABASE": "reports",
    "SQL_USER": "panels",
    "SQL_PASSWORD": "a $pass'word&more",
    "SQL_SCHEMA": "safeguarding",
}

NAMES = "Robin Ash Fern Heath Ivy Lark Moss Reed Sage Teal Vale Zoë".split()
CHILDREN = [str(7001 + index) for index in range(len(NAMES))]
BOOKED, OF_WORKER, OF_TEAM = CHILDREN[0], CHILDREN[:3], CHILDREN[:6]
RESTRICTED = CHILDREN[-1]
ADOPTED = "7100"
# Only the export has this name.
STRANGER = "Linden"

# The prefix of each table's columns, and the columns.
TABLES = {
    "person": "pers person_id legacy_id forename surname sex dob",
    "cla_episodes": "clae cla_episode_id person_id cla_placement_id cla_episode_start_date cla_episode_start_reason cla_primary_need_code "
    "cla_episode_ceased_date cla_episode_ceased_reason cla_id referral_id entered_care_date",
    "legal_status": "lega legal_status_id person_id legal_status legal_status_start_date legal_status_end_date",
    "cla_placement": "clap cla_placement_id cla_id person_id cla_placement_start_date cla_placement_type cla_placement_urn "
    "cla_placement_provider cla_placement_end_date cla_placement_change_reason",
    "cla_reviews": "clar cla_review_id cla_id cla_review_date cla_review_cancelled cla_review_participation",
    "cla_care_plan": "lacp table_id person_id cla_care_plan_start_date cla_care_plan_end_date cla_care_plan_json",
    "permanence": "perm table_id person_id adm_decision_date placement_order_date matched_date placed_for_adoption_date "
    "decision_reversed_date decision_reversed_reason permanence_order_date permanence_order_type",
    "cla_previous_permanence": "lapp table_id person_id previous_permanence_option previous_permanence_order_date",
    "missing": "miss table_id person_id missing_episode_start_date missing_episode_type missing_episode_end_date",
    "involvements": "invo involvements_id person_id professional_id professional_role_id professional_team involvement_start_date involvement_end_date",
    "department": "dept team_id team_name",
}


def create(file: "os.PathLike[str]", today: datetime.date) -> None:
    """Writes the tables. As in the published scripts for Liquidlogic, an involvement has numbers for its worker and its team."""
    with contextlib.closing(sqlite3.connect(file)) as database, database:

        def add(table: str, *cells: str | int | None) -> None:
            """A number stands for the day that many days ago."""
            row = [f"{today - datetime.timedelta(it)} 00:00:00.000" if isinstance(it, int) else it for it in cells]
            database.execute(f"INSERT INTO ssd_{table} VALUES ({','.join('?' * len(row))})", row)

        for table, words in TABLES.items():
            prefix, *columns = words.split()
            database.execute(f"CREATE TABLE ssd_{table} ({','.join(f'{prefix}_{it}' for it in columns)})")
        add("department", "31", "Children in Care 1")
        add("department", "32", "Children in Care 2")
        # The SSD also has children who were never in care.
        add("person", "7900", "7900", STRANGER, "Madeup", "M", 2000)
        add("involvements", "87900", "7900", "4101", "CW", "31", 100, None)
        database.execute("CREATE TABLE restricted_records (person_id)")
        database.execute("INSERT INTO restricted_records VALUES ('7900'), (?)", [RESTRICTED])
        add("person", ADOPTED, ADOPTED, "Bryony", "Birthname", "F", 1800)
        add("cla_episodes", f"1{ADOPTED}", ADOPTED, f"2{ADOPTED}", 1000, "S", "N1", 700, "E11", f"3{ADOPTED}", f"4{ADOPTED}", 1000)
        add("legal_status", f"5{ADOPTED}", ADOPTED, "Placement order", 1000, 700)
        add("cla_placement", f"2{ADOPTED}", f"3{ADOPTED}", ADOPTED, 1000, "A6", None, "PR1", 700, None)
        for index, (child, name) in enumerate(zip(CHILDREN, NAMES)):
            start, placement, care = 270 + index, f"2{child}", f"3{child}"
            add("person", child, child, name, "Sample", "F", 3000 + 50 * index)
            add("cla_episodes", f"1{child}", child, placement, start, "S", "N1", None, None, care, f"4{child}", start)
            add("legal_status", f"5{child}", child, "Interim care order" if index % 6 == 2 else "Full care order", start, None)
            add("cla_placement", placement, care, child, start, "U6", None, "PR1", None, None)
            for number, after in enumerate([15, 90, 250], 61):
                add("cla_reviews", f"{number}{child}", care, start - after, "N", "PN1")
            if index % 6 != 1:
                add("cla_care_plan", f"7{child}", child, start - 10, None, '{"RETURN6M": "", "LTFOST18": "Y", "ADOPTION": ""}')
            worker, team = "4101" if child in OF_WORKER else "4102", "31" if child in OF_TEAM else "32"
            add("involvements", f"8{child}", child, worker, "CW", team, start, None)
            add("involvements", f"9{child}", child, "4200", "IRO", "40", start - 5, None)


def change(file: "os.PathLike[str]", statement: str) -> None:
    with contextlib.closing(sqlite3.connect(file)) as database, database:
        database.execute(statement)


def sqlcmd(file: str, *options: str) -> None:
    """Prints the result of a query as `sqlcmd` does with the export's options."""
    if options[:-1] != ("-Nm", "-b", "-r1", "-k1", "-W", "-s", "|", "-Q"):
        sys.exit(f"the test cannot imitate sqlcmd with {options}")
    if any(os.environ.get(variable) != PLACEHOLDERS[placeholder] for variable, placeholder in LOGIN.items()):
        sys.exit("Login failed.")
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.execute("ATTACH ? AS ?", [file, PLACEHOLDERS["SQL_SCHEMA"]])
        try:
            rows = database.execute(options[-1].removeprefix("SET NOCOUNT ON;"))
        except sqlite3.Error as error:
            sys.exit(str(error))
        headings = [column[0] for column in rows.description]
        for row in [headings, ["-" * len(it) for it in headings], *rows]:
            print("|".join("NULL" if it is None else it for it in row))


if __name__ == "__main__":
    sqlcmd(*sys.argv[1:])
