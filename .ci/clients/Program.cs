// Sends the requests in calls.json with the generated client; see .ci/examples.
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using Permanence.Client;

var reading = new JsonSerializerSettings { DateParseHandling = DateParseHandling.None };
var faults = 0;
foreach (var call in JsonConvert.DeserializeObject<JArray>(File.ReadAllText("calls.json"), reading)!)
{
    try
    {
        Send(call);
    }
    catch (Exception error)
    {
        faults++;
        Console.WriteLine($"{call["id"]}: {(error.InnerException ?? error).Message}");
    }
}
faults += Changes.Faults(new Configuration().UserAgent, "CS-2") + Changes.FaultsOfOtherAgent("CS-3");
return faults == 0 ? 0 : 1;

static void Send(JToken call)
{
    var name = $"Permanence.Api.{string.Concat($"{call["tag"]}".Split(' ').Select(word => char.ToUpperInvariant(word[0]) + word[1..]))}Api";
    var type = typeof(Configuration).Assembly.GetType(name, throwOnError: true, ignoreCase: true)!;
    var method = type.GetMethods().Single(one => one.Name.Equals($"{call["id"]}", StringComparison.OrdinalIgnoreCase));
    // The server requires `clear` in every patch from this client.
    if ($"{call["method"]}" == "PATCH" && call["arguments"]!.Single(one => $"{one["in"]}" == "body")["value"] is JObject patch)
    {
        patch["clear"] ??= new JArray();
    }
    var arguments = method.GetParameters().Zip(call["arguments"]!, (parameter, given) =>
        JsonConvert.DeserializeObject(given["value"]!.ToString(Formatting.None), parameter.ParameterType));
    var api = Activator.CreateInstance(type, Changes.Settings(new Configuration().UserAgent));
    var answer = method.Invoke(api, [.. arguments]);
    var isRefused = answer?.GetType().GetProperty("Refused")?.GetValue(answer) is > 0 or > 0L;
    if ((call["returns"]!.Type != JTokenType.Null && answer is null or "") || isRefused)
    {
        throw new InvalidOperationException($"returned {JsonConvert.SerializeObject(answer)}");
    }
}
