package dev.tasuki.starter.webui;

import dev.tasuki.configuration.WebUi;
import dev.tasuki.starter.api.HttpProblems;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.text.BodyLimit;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.grpc.StatusRuntimeException;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Every address of the Web UI. Each needs the console's session. */
@Controller(WebUi.PATH)
@WebUiServed
@ExecuteOn(TaskExecutors.BLOCKING)
final class WebUiRoutes {
  private static final String API = WebUi.PATH + "/api/v1/";
  private static final Pattern RUN =
      Pattern.compile(WebUi.PATH + "/namespaces/[^/]+/workflows(/[^/]+)");

  private final Visits visits;
  private final WebUiFiles files;
  private final WebUiCalls calls;
  private final VisibleHistories histories;

  WebUiRoutes(Visits visits, WebUiFiles files, WebUiCalls calls, VisibleHistories histories) {
    this.histories = histories;
    this.visits = visits;
    this.files = files;
    this.calls = calls;
  }

  @Get
  HttpResponse<?> start(HttpRequest<?> request) {
    return page(request);
  }

  @Get("/{path:.*}")
  HttpResponse<?> get(HttpRequest<?> request, String path) {
    if (request.getPath().startsWith(API)) {
      return call(request, visit -> calls.read(visit, parts(request)));
    }
    if (path.startsWith("_app/") || path.equals("favicon.ico")) {
      return visits.serve(request, _ -> files.file(path));
    }
    Matcher run = RUN.matcher(request.getUri().getRawPath());
    if (run.matches() && files.exist()) {
      return visits.serve(request, visit -> details(request, visit, run));
    }
    return switch (path) {
      case "render" -> visits.serve(request, visit -> MarkdownFrame.of(request, visit.query()));
      // The UI goes there when its session has ended.
      case "login" -> HttpResponse.seeOther(URI.create(WebUi.PATH));
      default -> page(request);
    };
  }

  @Post("/api/v1/{path:.+}")
  @Consumes(MediaType.ALL)
  HttpResponse<?> post(HttpRequest<?> request, String path, @Body byte[] body) {
    return call(request, visit -> calls.query(visit, parts(request), BodyLimit.check(body)));
  }

  /** A run's link leads to its current details. By itself, the UI would open the timeline. */
  private MutableHttpResponse<?> details(HttpRequest<?> request, Visit visit, Matcher run) {
    String id = URI.create(run.group(1)).getPath().substring(1);
    try {
      String execution = histories.latestExecution(visit.person(), id);
      return HttpResponse.seeOther(URI.create(run.group() + "/" + execution + "/user-metadata"));
    } catch (RunbookException | StatusRuntimeException _) {
      // The UI asks for the run again, and shows why it cannot be read.
      return files.page(request);
    }
  }

  private HttpResponse<?> page(HttpRequest<?> request) {
    if (files.exist()) {
      return visits.serve(request, _ -> files.page(request));
    }
    return visits.show(
        request,
        _ -> {
          throw WebUiFiles.missing();
        });
  }

  /** Split before it is decoded, because an id may hold a slash. */
  private static List<String> parts(HttpRequest<?> request) {
    return Stream.of(request.getUri().getRawPath().substring(API.length()).split("/", -1))
        .map(part -> URI.create("/" + part).getPath().substring(1))
        .toList();
  }

  private HttpResponse<?> call(HttpRequest<?> request, Function<Visit, String> json) {
    return visits.serve(
        request,
        visit -> {
          try {
            return response(HttpStatus.OK, json.apply(visit));
          } catch (RunbookException e) {
            return failure(HttpProblems.status(e.error()), e.text().in(visit.words().language()));
          } catch (StatusRuntimeException e) {
            HttpStatus status =
                switch (e.getStatus().getCode()) {
                  case INVALID_ARGUMENT, FAILED_PRECONDITION -> HttpStatus.BAD_REQUEST;
                  case NOT_FOUND -> HttpStatus.NOT_FOUND;
                  default -> HttpStatus.SERVICE_UNAVAILABLE;
                };
            return failure(status, String.valueOf(e.getStatus().getDescription()));
          }
        });
  }

  private static MutableHttpResponse<?> failure(HttpStatus status, String message) {
    return response(status, Json.write(Map.of("message", message)));
  }

  private static MutableHttpResponse<?> response(HttpStatus status, String json) {
    return HttpResponse.status(status)
        .contentType(MediaType.APPLICATION_JSON_TYPE)
        .body(json.getBytes(StandardCharsets.UTF_8));
  }
}
