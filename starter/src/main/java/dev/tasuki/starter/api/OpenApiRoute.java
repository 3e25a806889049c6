package dev.tasuki.starter.api;

import dev.tasuki.values.message.ResourceText;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import java.nio.charset.StandardCharsets;

/** Serves the description of the API. {@code OpenApiTest} generates its schemas. */
@Controller("/openapi.yml")
final class OpenApiRoute {
  @Get(produces = MediaType.APPLICATION_YAML)
  HttpResponse<byte[]> page() {
    return HttpResponse.ok(
        ResourceText.of(OpenApiRoute.class, "openapi.yml").getBytes(StandardCharsets.UTF_8));
  }
}
