//! `/openapi-2.0.json` fits a custom connector, and the server accepts what a flow sends by it.
//!
//! The limits are those of Microsoft's "Custom connector FAQ"; a trigger acts as in "Use a webhook as a trigger".

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Map, Value, json};

use super::{items, text};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::receiver::Receiver;
use crate::support::{NOW, TestApp, councils};

const DERBY: &str = "/v1/councils/derby";

async fn file(app: &TestApp) -> Value {
    app.get("/openapi-2.0.json").ok().await
}

/// Each operation with its path and method.
fn operations(file: &Value) -> Vec<(&str, &str, &Value)> {
    let mut all = Vec::new();
    for (path, item) in file["paths"].as_object().expect("paths") {
        let methods = item.as_object().expect("methods").iter();
        let methods = methods.filter(|(method, _)| !method.starts_with("x-"));
        all.extend(methods.map(|(method, said)| (path.as_str(), method.as_str(), said)));
    }
    all
}

fn operation<'a>(file: &'a Value, id: &str) -> &'a Value {
    operations(file).into_iter().find(|one| one.2["operationId"] == id).expect("the operation").2
}

fn resolved<'a>(file: &'a Value, schema: &'a Value) -> &'a Value {
    schema["$ref"].as_str().map_or(schema, |to| file.pointer(&to[1..]).expect("a definition"))
}

/// The number of schemas in a body, with every reference replaced.
fn schemas(file: &Value, schema: &Value, depth: usize) -> usize {
    assert!(depth < 30, "{schema} contains itself");
    let schema = resolved(file, schema);
    let members = schema["properties"].as_object().into_iter().flat_map(Map::values);
    let inner = members.chain([&schema["items"], &schema["additionalProperties"]]);
    let inner = inner.chain(items(&schema["allOf"])).filter(|one| one.is_object());
    1 + inner.map(|one| schemas(file, one, depth + 1)).sum::<usize>()
}

#[tokio::test]
async fn the_file_is_within_the_limits_of_a_connector() {
    let file = file(&TestApp::on(TestDatabase::sqlite()).await).await;
    assert!(file.to_string().len() < 1_000_000);
    assert!(operations(&file).len() <= 256);
    let overview = &operation(&file, "getCaseOverview")["responses"]["200"]["schema"];
    assert!(schemas(&file, overview, 0) > 200, "the largest body loses only its deepest members");
    for (_, _, said) in operations(&file) {
        let id = &said["operationId"];
        for parameter in items(&said["parameters"]) {
            assert!(
                parameter["type"] != "array" && parameter["collectionFormat"].is_null(),
                "{id}"
            );
            assert!(
                !parameter["description"].to_string().contains("Repeat the"),
                "{id}: {parameter}"
            );
        }
        let responses = said["responses"].as_object().expect("responses").values();
        for body in items(&said["parameters"]).chain(responses) {
            let count = schemas(&file, &body["schema"], 0);
            assert!(count <= 512, "{id} has a body with {count} schemas");
        }
    }
}

#[tokio::test]
async fn a_user_signs_in_at_the_provider_of_the_server() {
    let entra = "https://login.microsoftonline.com/aaaabbbb";
    let keycloak = "https://login.example.org/realms/anytown";
    for (issuer, authorization, token, scope) in [
        (
            format!("{entra}/v2.0"),
            format!("{entra}/oauth2/v2.0/authorize"),
            format!("{entra}/oauth2/v2.0/token"),
            "api://00001111/access",
        ),
        (
            keycloak.to_owned(),
            format!("{keycloak}/protocol/openid-connect/auth"),
            format!("{keycloak}/protocol/openid-connect/token"),
            "access",
        ),
    ] {
        // Keys are fetched only for a token, and none is sent. Their address is on loopback all the same.
        let issuers = format!(
            "[{{ issuer = '{issuer}', jwks_url = 'https://127.0.0.1:0/', audience = '00001111', required_scope = 'access', \
             algorithms = ['RS256'], councils = ['derby'], roles = {{}} }}]"
        );
        let settings = [
            ("PERMANENCE__AUTH__ISSUERS", issuers.as_str()),
            ("PERMANENCE__SERVER__PATH_PREFIX", "/permanence"),
        ];
        let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
        let file = file(&app).await;
        assert_eq!(format!("http://{}", text(&file["host"])), app.address());
        assert_eq!(file["basePath"], "/permanence");
        assert_eq!(file["security"], json!([{ "oauth2": [] }]));
        let oauth = &file["securityDefinitions"]["oauth2"];
        assert_eq!(oauth["flow"], "accessCode");
        assert_eq!(
            (text(&oauth["authorizationUrl"]), text(&oauth["tokenUrl"])),
            (&*authorization, &*token)
        );
        assert!(
            oauth["scopes"][scope].is_string() && oauth["scopes"]["offline_access"].is_string()
        );
    }
}

#[tokio::test]
async fn a_flow_can_read_the_version_for_every_change() {
    let file = file(&TestApp::on(TestDatabase::sqlite()).await).await;
    // Records that are read in lists, by the variable in their paths.
    let listed = |variable: &str| match variable {
        "letterId" | "recordId" => Some("FollowUpView"),
        "accessId" => Some("CaseAccessView"),
        "feedId" => Some("CalendarFeedView"),
        "holdId" => Some("HoldView"),
        "paperId" => Some("PaperView"),
        _ => None,
    };
    let mut count = 0;
    for (path, _, said) in operations(&file) {
        if items(&said["parameters"]).any(|one| one["name"] == "If-Match") {
            let (record, _) = path.rsplit_once('}').expect("a record");
            let read = &file["paths"][format!("{record}}}")]["get"]["responses"]["200"];
            let view = listed(record.rsplit('{').next().expect("a variable"));
            let is_member = view
                .is_some_and(|view| file["definitions"][view]["properties"]["etag"].is_object());
            assert!(read["headers"]["ETag"].is_object() || is_member, "{}", said["operationId"]);
            count += 1;
        }
    }
    assert!(count >= 46, "{count}");
}

on_both_databases!(
    async fn a_flow_is_triggered_changes_a_case_and_is_deleted(database: &TestDatabase) {
        let settings = [
            ("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true"),
            ("PERMANENCE__SERVER__PATH_PREFIX", "/permanence"),
        ];
        let app = TestApp::with(database.clone(), councils(), NOW, &settings).await;
        let (file, user) = (file(&app).await, app.token("derby", Role::HeadOfService));
        let ask = |method, path: &str| app.ask(method, &format!("{DERBY}{path}")).token(&user);

        // The user chooses the kinds; the platform adds its address and the hidden members.
        let flow = Receiver::start(&[Some((202, ""))]);
        let trigger = operation(&file, "createWebhook");
        assert_eq!(trigger["x-ms-trigger"], "single");
        let schema =
            items(&trigger["parameters"]).find_map(|one| one.get("schema")).expect("a body");
        let mut body = json!({ "recordKinds": ["case"] });
        for name in items(&schema["required"]).map(text) {
            let member = &schema["properties"][name];
            assert_eq!(member["x-ms-visibility"], "internal");
            let address = json!(format!("{}?sig=invented", flow.address()));
            body[name] = if member["x-ms-notification-url"] == true {
                address
            } else {
                member["default"].clone()
            };
        }
        let webhook = ask(Method::POST, "/webhooks").json(&body).send().await.expect(201);

        let case = json!({ "reference": "CH-1", "team": "north" });
        ask(Method::POST, "/cases").json(&case).send().await.expect(201);
        let delivered = flow.next();
        assert_eq!(delivered.headers["content-type"], "application/json");
        let event = delivered.json();
        let content =
            &file["paths"]["/v1/councils/{council}/webhooks"]["x-ms-notification-content"];
        for name in items(&resolved(&file, &content["schema"])["required"]).map(text) {
            assert!(event.get(name).is_some(), "{name}");
        }

        let path = format!("/cases/{}", text(&event["data"]["caseId"]));
        let read = ask(Method::GET, &path).send().await.expect(200);
        let change =
            ask(Method::PATCH, &path).if_match(read.etag()).json(&json!({ "team": "south" }));
        change.send().await.expect(200);
        let found = ask(Method::GET, "/cases?team=south&status=open").ok().await;
        assert_eq!(found["items"][0]["reference"], "CH-1");

        // It deletes the `Location`, which must be below the connector's address, without a further header.
        let base = format!("https://{}{}{DERBY}", text(&file["host"]), text(&file["basePath"]));
        let path = webhook.header("location").strip_prefix(&base).expect("a whole URL");
        ask(Method::DELETE, path).if_match("\"v9\"").send().await.problem(412, "version_conflict");
        ask(Method::DELETE, path).send().await.expect(204);
        ask(Method::GET, path).send().await.problem(404, "not_found");

        let page = operation(&file, "getLetterTemplatePage");
        let accept =
            items(&page["parameters"]).find(|one| one["name"] == "Accept").expect("a choice");
        assert_eq!(accept["enum"], json!(["text/html", "application/pdf"]));
        assert!(operation(&file, "listCases")["produces"].is_null(), "a list is JSON");
    }
);
