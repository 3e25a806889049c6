package dev.tasuki.starter.webui;

import dev.tasuki.starter.console.form.FormValues;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import java.nio.charset.StandardCharsets;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** The frames in which the Web UI shows a run's summary and details. */
final class MarkdownFrame {
  private static final Parser PARSER = Parser.builder().build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder().escapeHtml(true).sanitizeUrls(true).softbreak("<br>").build();

  private static final String POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'self';"
          + " sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox";

  private MarkdownFrame() {}

  /** Only as a frame: a link must not show its author's text as a page of the console. */
  static MutableHttpResponse<?> of(HttpRequest<?> request, FormValues query) {
    if (!request.getHeaders().findFirst("Sec-Fetch-Dest").orElse("iframe").equals("iframe")) {
      return HttpResponse.notFound();
    }
    String html =
        """
        <!DOCTYPE html>
        <meta charset="utf-8">
        <base target="_blank">
        <style>
          html { color-scheme: %s; font: 15px/1.5 sans-serif; overflow-wrap: anywhere }
          body { margin: 0; padding: %s }
          p, ul, pre { margin: 0 0 .7em }
          main > :last-child { margin-bottom: 0 }
          code { background: #8883; border-radius: .25em; padding: .1em .25em }
          pre { white-space: pre-wrap }
        </style>
        <main>%s</main>
        """
            .formatted(
                query.get("theme").equals("dark") ? "dark" : "light",
                query.get("compact").equals("true") ? "0" : "1rem",
                RENDERER.render(PARSER.parse(query.get("content"))));
    return HttpResponse.ok(html.getBytes(StandardCharsets.UTF_8))
        .contentType("text/html; charset=utf-8")
        .header("Content-Security-Policy", POLICY)
        .header("X-Frame-Options", "SAMEORIGIN")
        .header("Referrer-Policy", "no-referrer");
  }
}
