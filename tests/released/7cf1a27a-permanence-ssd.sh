#!/bin/bash
set -euo pipefail
export SQLCMDSERVER='SSD_SERVER' SQLCMDDBNAME='SSD_DATABASE' SQLCMDUSER='SSD_USER' SQLCMDPASSWORD='SSD_PASSWORD'
schema='SSD_SCHEMA'   # such as dbo

PATH=/opt/mssql-tools18/bin:$PATH:/usr/local/bin
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
extract=$work/$(date +%F)   # the folder's name gives the day of the extract
mkdir "$extract"
save() { sqlcmd -b -r0 -W -s '|' -Q "SET NOCOUNT ON; $2" >"$extract/$1.csv"; }
for table in person cla_episodes legal_status cla_placement cla_reviews cla_care_plan \
  permanence cla_previous_permanence missing; do
  save "$table" "SELECT * FROM $schema.ssd_$table"
done
save involvements "SELECT invo_involvements_id, invo_person_id, invo_professional_id, invo_professional_role_id, \
  invo_involvement_start_date, invo_involvement_end_date, \
  COALESCE(dept_team_name, invo_professional_team) AS invo_professional_team \
  FROM $schema.ssd_involvements LEFT JOIN $schema.ssd_department ON dept_team_id = invo_professional_team"
token=$(/usr/local/sbin/permanence-token)
PERMANENCE_TOKEN=$token permanence import --url http://127.0.0.1:8080 --council derby \
  --complete --store-names "$@" "$extract"
