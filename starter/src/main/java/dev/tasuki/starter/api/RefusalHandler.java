package dev.tasuki.starter.api;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.ApiProblem;
import dev.tasuki.starter.identity.McpResource;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.server.exceptions.ExceptionHandler;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors of ours that a route let through. */
@Singleton
final class RefusalHandler implements ExceptionHandler<RunbookException, HttpResponse<ApiProblem>> {
  private static final Logger LOG = LoggerFactory.getLogger(RefusalHandler.class);

  private final McpResource mcp;

  RefusalHandler(TasukiConfiguration configuration) {
    this.mcp = new McpResource(configuration);
  }

  @Override
  public HttpResponse<ApiProblem> handle(
      @SuppressWarnings("rawtypes") HttpRequest request, RunbookException exception) {
    if (exception.error().category() == ErrorCategory.INTERNAL) {
      LOG.error("{} {} failed", request.getMethod(), request.getPath(), exception);
    } else if (exception.error().category() == ErrorCategory.UNREACHABLE) {
      LOG.warn("{} {}: {}", request.getMethod(), request.getPath(), exception.getMessage());
    }
    MutableHttpResponse<ApiProblem> answer = HttpProblems.of(exception);
    if (exception.error() == RunbookError.UNAUTHENTICATED
        && McpResource.isPath(request.getPath())) {
      mcp.challenge().ifPresent(it -> answer.getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, it));
    }
    return answer;
  }
}
