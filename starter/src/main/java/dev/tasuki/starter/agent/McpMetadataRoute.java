package dev.tasuki.starter.agent;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.starter.identity.McpResource;
import dev.tasuki.values.json.Json;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;

/** Tells a hosted client where to sign in. It takes no token. */
@Controller(McpResource.METADATA)
final class McpMetadataRoute {
  private final McpResource resource;

  McpMetadataRoute(TasukiConfiguration configuration) {
    this.resource = new McpResource(configuration);
  }

  @Get
  HttpResponse<String> metadata() {
    return resource
        .metadata()
        .map(it -> HttpResponse.ok(Json.write(it)).contentType(MediaType.APPLICATION_JSON_TYPE))
        .orElseGet(HttpResponse::notFound);
  }
}
