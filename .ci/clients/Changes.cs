// Checks that a change with the generated client changes nothing else, although it sends null or false for each member that was not set.
using Newtonsoft.Json.Linq;
using Permanence.Api;
using Permanence.Client;
using Permanence.Model;

static class Changes
{
    const string Council = "derby";

    public static Configuration Settings(string agent) => new()
    {
        BasePath = Environment.GetEnvironmentVariable("ADDRESS")!,
        AccessToken = Environment.GetEnvironmentVariable("TOKEN")!,
        UserAgent = agent,
    };

    public static int Faults(string agent, string reference)
    {
        var settings = Settings(agent);
        var cases = new CasesApi(settings);
        var child = cases.CreateCase(Council, new CaseCreate(reference)
        {
            GivenName = "Wren",
            FamilyName = "Finch",
            DateOfBirth = new DateOnly(2017, 5, 4),
            Sex = "female",
            SocialWorker = "sw-104",
            Team = "north",
            Service = "children_in_care",
            ExternalRefs = [new ExternalRef("other_system", reference)],
        });
        var moved = cases.UpdateCase(Council, child.Id, "*", new CaseUpdate { Team = "south", Clear = [] });
        var faults = Compare("team", child, moved);
        faults += Compare("socialWorker", moved, cases.UpdateCase(Council, child.Id, "*", new CaseUpdate { Clear = ["socialWorker"] }));

        var history = new CareHistoryApi(settings);
        var episode = history.CreateCareEvent(Council, child.Id, new CareEventCreate(kind: CareEventKind.Episode)
        {
            StartedOn = new DateOnly(2025, 9, 1),
            Details = new CareEventDetails { LegalStatus = "C2", Placement = "U6", Note = "With the aunt." },
        });
        var placement = new CareEventUpdate { Details = new CareEventDetails { Placement = "U4" }, Clear = [] };
        faults += Compare("details.placement", episode, history.UpdateCareEvent(Council, child.Id, episode.Id, "*", placement));

        var people = new PeopleApi(settings);
        var person = people.CreatePerson(Council, new PersonCreate(name: "Rowan Ashdown", kind: PersonKind.Staff)
        {
            Roles = ["social_worker"],
            Team = "north",
            Email = "rowan@example.org",
            Phone = "01632 960104",
            Note = "Works on Mondays.",
        });
        faults += Compare("team", person, people.UpdatePerson(Council, person.Id, "*", new PersonUpdate { Team = "south", Clear = [] }));

        var panel = new SittingsApi(settings);
        var sitting = panel.ListSittings(Council, heldFrom: new DateOnly(2026, 4, 1), limit: 50).Items.Last(one => one.Status == "scheduled");
        var place = new SittingUpdate { Location = $"Room of {agent}", Clear = [] };
        return faults + Compare("location", sitting, panel.UpdateSitting(Council, sitting.Id, "*", place));
    }

    // Without the client's own User-Agent, the server must refuse the patch and erase nothing.
    public static int FaultsOfOtherAgent(string reference)
    {
        var cases = new CasesApi(Settings("case-system/2.1"));
        var child = cases.CreateCase(Council, new CaseCreate(reference) { GivenName = "Wren", Team = "north" });
        try
        {
            cases.UpdateCase(Council, child.Id, "*", new CaseUpdate { Team = "south", Clear = [] });
        }
        catch (ApiException refused) when (refused.ErrorCode == 422)
        {
            // It fails with 412 if the refused patch has changed the case.
            var moved = new CasesApi(Settings(new Configuration().UserAgent))
                .UpdateCase(Council, child.Id, child.Etag, new CaseUpdate { Team = "south", Clear = [] });
            return Compare("team", child, moved);
        }
        Console.WriteLine("updateCase: a patch with another User-Agent was accepted");
        return 1;
    }

    static int Compare(string member, object before, object after)
    {
        var old = JObject.FromObject(before);
        var changed =
            from value in JObject.FromObject(after).Descendants().OfType<JValue>()
            where value.Path is not ("updatedAt" or "etag") && !JToken.DeepEquals(value, old.SelectToken(value.Path))
            select value.Path;
        var found = string.Join(", ", changed);
        if (found == member)
        {
            return 0;
        }
        Console.WriteLine($"{after.GetType().Name}: changed {found} instead of {member}");
        return 1;
    }
}
