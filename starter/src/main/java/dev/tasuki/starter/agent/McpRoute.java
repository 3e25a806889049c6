package dev.tasuki.starter.agent;

import dev.tasuki.starter.api.ApiAuthentication;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.nio.charset.StandardCharsets;

/** MCP's streamable HTTP, without sessions, so that any starter can answer any request. */
@Controller(ApiAuthentication.MCP)
@ExecuteOn(TaskExecutors.BLOCKING)
final class McpRoute {
  private final McpEndpoint endpoint;

  McpRoute(McpEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<String> take(HttpRequest<?> request, @Body byte[] body) {
    if (request.getHeaders().contains(HttpHeaders.ORIGIN)) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("agent.browser"));
    }
    request.getHeaders().getAll("MCP-Protocol-Version").forEach(endpoint::checkRevision);
    return endpoint
        .answer(ApiAuthentication.personOf(request), new String(body, StandardCharsets.UTF_8))
        .map(answer -> HttpResponse.ok(answer).contentType(MediaType.APPLICATION_JSON_TYPE))
        .orElseGet(HttpResponse::accepted);
  }
}
