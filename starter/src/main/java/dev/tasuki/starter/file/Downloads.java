package dev.tasuki.starter.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import java.net.URLEncoder;

/** Responses that a browser saves, and never shows or runs. */
public final class Downloads {
  private Downloads() {}

  /** The name may be outside text. */
  public static MutableHttpResponse<byte[]> of(String name, String type, byte[] content) {
    String plain = name.replaceAll("[^\\w.-]", "_");
    String whole = name.replaceAll("[^\\p{L}\\p{M}\\p{N}._-]", "_");
    return HttpResponse.ok(content)
        .contentType(type)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            "attachment; filename=\""
                + plain
                + "\""
                + (whole.equals(plain)
                    ? ""
                    : "; filename*=UTF-8''" + URLEncoder.encode(whole, UTF_8)))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store");
  }
}
