// Sends the requests in calls.json with the generated client; see .ci/examples.
import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import org.openapitools.client.ApiClient;

public class Examples {
    public static void main(String[] unused) throws Exception {
        var client = new ApiClient();
        client.updateBaseUri(System.getenv("ADDRESS"));
        client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + System.getenv("TOKEN")));
        var faults = 0;
        for (var call : client.getObjectMapper().readTree(new File("calls.json"))) {
            try {
                send(client, call);
            } catch (Exception error) {
                faults++;
                var cause = error instanceof InvocationTargetException ? error.getCause() : error;
                System.out.println(call.get("id").asText() + ": " + cause);
            }
        }
        System.exit(faults == 0 ? 0 : 1);
    }

    private static void send(ApiClient client, JsonNode call) throws Exception {
        var mapper = client.getObjectMapper();
        var name = new StringBuilder("org.openapitools.client.api.");
        for (var word : call.get("tag").asText().split(" ")) {
            name.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
        }
        var api = Class.forName(name + "Api").getConstructor(ApiClient.class).newInstance(client);
        var given = call.get("arguments");
        var method = Arrays.stream(api.getClass().getMethods())
                .filter(one -> one.getName().equals(call.get("id").asText()) && one.getParameterCount() == given.size())
                // Each operation also has a method that takes one request builder's result.
                .filter(one -> Arrays.stream(one.getParameterTypes()).noneMatch(type -> type.getSimpleName().startsWith("API")))
                .findFirst()
                .orElseThrow();
        var arguments = new Object[given.size()];
        for (var at = 0; at < arguments.length; at++) {
            var type = mapper.constructType(method.getGenericParameterTypes()[at]);
            arguments[at] = mapper.convertValue(given.get(at).get("value"), type);
        }
        JsonNode answer = mapper.valueToTree(method.invoke(api, arguments));
        if (call.hasNonNull("returns") && (answer.isNull() || answer.path("refused").asInt() > 0)) {
            throw new IllegalStateException("returned " + answer);
        }
    }
}
