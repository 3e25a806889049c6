package dev.tasuki.starter.console;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** Renders the templates that the build has compiled. They escape whatever they are given. */
final class PageTemplates {
  private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(ContentType.Html);

  /** Control characters that could make a name in an approval request look like another name. */
  private static final Pattern MISLEADING =
      Pattern.compile("[\\p{Cc}&&[^\\n\\r\\t]]|[\\u202A-\\u202E\\u2066-\\u2069]");

  private PageTemplates() {}

  static MutableHttpResponse<?> html(
      HttpStatus status, String template, Map<String, Object> parameters) {
    StringOutput output = new StringOutput();
    ENGINE.render(template + ".jte", parameters, output);
    String page = MISLEADING.matcher(output.toString()).replaceAll("\uFFFD");
    return HttpResponse.status(status)
        .contentType("text/html; charset=utf-8")
        .body(page.getBytes(StandardCharsets.UTF_8));
  }
}
