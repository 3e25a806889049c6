package com.example.actions;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Refusal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;

/** A flag in the flag service, which counts its changes and keeps the comment of the last one. */
record Flag(boolean on, long version, String comment) {
  static final String NAME = "[a-z][a-z0-9-]*";

  static Flag get(String name, Context context) throws Exception {
    return send(HttpRequest.newBuilder().GET(), name, context);
  }

  static void put(String name, boolean on, String comment, Context context) throws Exception {
    Json body = Json.of(Map.of("on", on, "comment", comment));
    send(HttpRequest.newBuilder().PUT(body.body()), name, context);
  }

  private static Flag send(HttpRequest.Builder request, String name, Context context)
      throws Exception {
    request
        .uri(URI.create(context.setting("url") + "/flag/" + name))
        .header("Authorization", "Bearer " + context.secret("token"))
        .header("Content-Type", "application/json");
    var response = context.http().send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() == 200) {
      return Json.parse(response.body()).as(Flag.class);
    }
    String problem = "The flag service answered " + response.statusCode() + " for " + name + ".";
    if (Set.of(400, 401, 403, 404).contains(response.statusCode())) {
      throw new Refusal(problem); // It is certain that nothing was changed.
    }
    throw new IOException(problem);
  }
}
