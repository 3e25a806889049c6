package dev.tasuki.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A browser without scripts. It keeps cookies, and follows a redirect only when it is told to. */
public final class Visitor {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern FORM =
      Pattern.compile("(?s)<form method=\"post\" action=\"([^\"]*)\".*?</form>");
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"([^\"]*)\"(?: value=\"([^\"]*)\")?>");

  private final URI site;
  private final Map<String, String> cookies;

  /** An answer. Downloads are read as text too. */
  public record Seen(HttpResponse<String> response) {
    public int status() {
      return response.statusCode();
    }

    public String html() {
      return response.body();
    }

    /** What a reader sees, with single spaces. */
    public String text() {
      return unescaped(html().replaceAll("<[^>]*>", " ")).replaceAll("\\s+", " ");
    }

    public String header(String name) {
      return String.join("\n", response.headers().allValues(name));
    }

    String path() {
      return response.uri().getRawPath();
    }

    List<Form> forms() {
      return FORM.matcher(html())
          .results()
          .map(form -> {
            Map<String, String> fields = new TreeMap<>();
            HIDDEN
                .matcher(form.group())
                .results()
                .forEach(it ->
                    fields.put(it.group(1), it.group(2) == null ? "" : unescaped(it.group(2))));
            return new Form(unescaped(form.group(1)), fields);
          })
          .toList();
    }

    /** The first form with this address, or with all of these values in hidden fields. */
    Form form(String... marks) {
      return forms().stream()
          .filter(it ->
              it.action().endsWith(marks[0]) || it.fields().values().containsAll(List.of(marks)))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no form " + List.of(marks) + " in: " + text()));
    }
  }

  record Form(String action, Map<String, String> fields) {
    /** With these names and values filled in. */
    Form with(String... typed) {
      Map<String, String> all = new TreeMap<>(fields);
      for (int at = 0; at < typed.length; at += 2) {
        all.put(typed[at], typed[at + 1]);
      }
      return new Form(action, all);
    }

    String encoded() {
      return fields.entrySet().stream()
          .map(field -> WebUi.encoded(field.getKey()) + "=" + WebUi.encoded(field.getValue()))
          .collect(Collectors.joining("&"));
    }
  }

  public Visitor(String site) {
    this(site, new TreeMap<>());
  }

  private Visitor(String site, Map<String, String> cookies) {
    this.site = URI.create(site);
    this.cookies = cookies;
  }

  /** What {@code tasuki open} prints. */
  static String link(String starter, DemoPerson member) {
    StarterApi.Answer made = new StarterApi(starter).post("/api/v1/sign-in-links", member, "");
    assertThat(made.status()).as(made.body()).isEqualTo(200);
    return Json.read(made.body(), SignInLink.class).url();
  }

  /** One who has signed in by such a link. */
  public static Visitor signedIn(String starter, DemoPerson member) {
    Visitor visitor = new Visitor(starter);
    assertThat(visitor.post(withoutOrigin(link(starter, member)), "").status()).isEqualTo(303);
    return visitor;
  }

  static String withoutOrigin(String link) {
    return link.substring(link.indexOf("/console"));
  }

  /** The same cookies, sent to another starter. */
  Visitor at(String other) {
    return new Visitor(other, new TreeMap<>(cookies));
  }

  Map<String, String> cookies() {
    return cookies;
  }

  public Seen get(String address, String... headers) {
    return send(HttpRequest.newBuilder(site.resolve(address)), headers);
  }

  public Seen post(String address, String form, String... headers) {
    return send(
        HttpRequest.newBuilder(site.resolve(address))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)),
        headers);
  }

  Seen post(Form form, String... headers) {
    return post(form.action(), form.encoded(), headers);
  }

  /** Opens a start form, and asks for the plan with these fields and one chosen file. */
  public Seen upload(
      String address, Map<String, String> typed, String field, String name, byte[] content) {
    Seen page = get(address);
    assertThat(page.html()).contains("enctype=\"multipart/form-data\"", "name=\"" + field + "\"");
    Map<String, String> fields = new TreeMap<>(page.form("plan").fields());
    fields.putAll(typed);
    String part = "--BOUNDARY\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n";
    String file = "; filename=\"%s\"\r\nContent-Type: application/octet-stream";
    StringBuilder head = new StringBuilder();
    fields.forEach((key, value) -> head.append(part.formatted(key, "") + value + "\r\n"));
    // A browser sends a field in which nothing is chosen like this.
    head.append(part.formatted(field + "-unused", file.formatted("")) + "\r\n");
    head.append(part.formatted(field, file.formatted(name)));
    return send(
        HttpRequest.newBuilder(site.resolve(address))
            .header("Content-Type", "multipart/form-data; boundary=BOUNDARY")
            .POST(
                HttpRequest.BodyPublishers.ofByteArray(
                    Bytes.concat(
                        head.toString().getBytes(UTF_8),
                        content,
                        "\r\n--BOUNDARY--\r\n".getBytes(UTF_8)))));
  }

  /** Sends a form of a page with these names and values filled in. */
  public Seen send(Seen page, String order, String... typed) {
    return post(page.form(order).with(typed));
  }

  /** Confirms a plan, and returns the id of the run. */
  public String start(Seen plan, String target) {
    String path = submit(plan.form("start").with("confirm", target)).response().uri().getPath();
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Fills in the form of a runbook, and returns the page with its plan. */
  public Seen plan(String runbook, Map<String, String> typed) {
    Form form = get("/console/runbooks/" + runbook).form("plan");
    Map<String, String> fields = new TreeMap<>(form.fields());
    fields.putAll(typed);
    return post(new Form(form.action(), fields));
  }

  /** Approves the open request of a run, and returns the page that has shown it. */
  public Seen approve(String run) {
    Seen page = get(ConsoleLinks.runPath(run));
    var _ = submit(page.form("approve"));
    return page;
  }

  /** Sends a form that is to be accepted; the page it leads to. */
  Seen submit(Form form) {
    Seen answer = post(form);
    assertThat(answer.status()).as(answer.text()).isEqualTo(303);
    return follow(answer);
  }

  /** The page at the end of its redirects. */
  public Seen follow(Seen answer) {
    String next = answer.header("Location");
    return next.isEmpty() ? answer : follow(get(answer.response().uri().resolve(next).toString()));
  }

  /** Again while a busy worker does not answer in time; a form's click id makes that safe. */
  private Seen send(HttpRequest.Builder request, String... headers) {
    if (headers.length > 0) {
      request.headers(headers);
    }
    Seen answer = sendOnce(request);
    for (int again = 0; again < 5 && answer.status() == 503; again++) {
      answer = sendOnce(request);
    }
    return answer;
  }

  private Seen sendOnce(HttpRequest.Builder request) {
    if (!cookies.isEmpty()) {
      request.setHeader(
          "Cookie",
          cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
    }
    HttpResponse<String> response =
        HTTP.sendAsync(
                request.timeout(Duration.ofMinutes(2)).build(),
                HttpResponse.BodyHandlers.ofString(UTF_8))
            .join();
    for (String cookie : response.headers().allValues("Set-Cookie")) {
      String[] pair = cookie.split(";", -1)[0].split("=", 2);
      cookies.compute(pair[0], (_, _) -> pair[1].isEmpty() ? null : pair[1]);
    }
    return new Seen(response);
  }

  private static String unescaped(String html) {
    return html.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&#34;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }
}
