//! The permission to import gives its holder nothing more.

use super::*;
use crate::on_both_servers;

on_both_servers!(
    async fn a_restricted_case_is_like_an_unknown_one(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let head = User::of(app, Role::HeadOfService);
        let path = format!("{}/restriction", head.path("/cases", "1002").await);
        let version = head.0.get(&path).await;
        let body = json!({ "restricted": true, "reason": "A relative works here." });
        head.0.put(&path, body).if_match(version.etag()).await.expect(200);

        let table = text("a.csv", "reference,team\n1002,north\n9999,north\n1003,north\n");
        let mut done = analyst.import(json!({ "files": [table] })).await;
        assert_eq!(done.problems(), ["2 reference case_unknown", "3 reference case_unknown"]);
        done.issues.iter_mut().for_each(|issue| issue["row"] = Value::Null);
        assert_eq!((&done.issues[0], done.counts()), (&done.issues[1], [1, 0, 0]));
    }

    async fn a_sender_gains_no_case_and_no_post(app: &TestApp) {
        User::analyst(app).await;
        let sender = User::named(app, "tm-1", &[Role::DataAnalyst, Role::TeamManager], &["north"]);
        let staff = text(
            "staff.csv",
            "userId,name,team,roles\ntm-1,Jo Teasel,south,local_authority_lawyer\n",
        );
        let table = text(
            "a.csv",
            "reference,socialWorker,team\n1001,Jo Teasel,\n1002,,north\n1003,,south\n",
        );
        let body = json!({ "files": [staff, table] });
        assert_eq!(
            sender.import(body.clone()).await.problems(),
            [
                "2 team permission_missing",
                "2 roles permission_missing",
                "2 socialWorker permission_missing",
                "3 team permission_missing"
            ]
        );
        assert_eq!(sender.cases().await, ["001001 - -", "1002 - -", "1003 - south"]);
        let admin = User::of(app, Role::PanelAdministrator);
        assert_eq!(admin.list("/people", &["reference", "team", "roles"]).await, ["tm-1 - []"]);

        let system = User::named(app, "tm-1", &[Role::IntegrationClient], &["north"]);
        system.import(body).await;
        assert_eq!(sender.cases().await, ["001001 tm-1 -", "1002 - north", "1003 - south"]);
    }

    async fn a_table_names_the_people_of_a_case_but_not_its_sender(app: &TestApp) {
        User::analyst(app).await;
        let staff =
            "userId,name,roles\nssw-1,Toni Brook,Supervising social worker\nsw-9,Jo Teasel,\n";
        let system = User::of(app, Role::IntegrationClient);
        system.import(json!({ "files": [text("staff.csv", staff)] })).await;
        let people = User::of(app, Role::PanelAdministrator).list("/people", &["roles"]).await;
        assert_eq!(people, [r#"["supervising_social_worker"]"#, "[]"]);

        let sender = User::named(app, "sw-9", &[Role::DataAnalyst, Role::SocialWorker], &[]);
        let table = "reference,supervisingSocialWorker\n1002,Toni Brook\n1003,Jo Teasel\n";
        let done = sender.import(json!({ "files": [text("a.csv", table)] })).await;
        assert_eq!(done.problems(), ["3 supervisingSocialWorker permission_missing"]);
        let sees = async |user| User::named(app, user, &[Role::SocialWorker], &[]).cases().await;
        assert_eq!((sees("ssw-1").await, sees("sw-9").await), (vec!["1002 - -".into()], vec![]));
    }
);
