package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SigningScope;
import dev.tasuki.configuration.targets.Account;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The IAM rights of a declared HTTP request that is signed with SigV4. */
record SignedRequestRights(Account account, NamedSystem system, DeclaredRequest request) {
  void addTo(IdentityRights read, IdentityRights change, String runbook) {
    allow(
        request.risk().changes() ? change : read, request.method(), request.path().text(), runbook);
    request.probe().ifPresent(probe -> allow(read, "GET", probe.text(), runbook));
    system.setting("health").ifPresent(path -> allow(read, "GET", path, LeastRights.DOCTOR));
  }

  private void allow(IdentityRights rights, String method, String written, String runbook) {
    SigningScope scope = SigningScope.of(system, account.regions().getFirst());
    String arn =
        "arn:%s:%s:%s:%s:"
            .formatted(account.partition(), scope.service(), scope.region(), account.id());
    String path = written.replaceAll("\\{[^}]*}", "*");
    String base = system.required("url").replaceFirst("^\\w+://[^/]+", "").replaceFirst("/$", "");
    switch (scope.service()) {
      case "es" ->
          rights.allow(
              "es:ESHttp" + method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT),
              List.of(
                  arn
                      + "domain/"
                      + inUrl("(?<=//(search|vpc)-)[-a-z0-9]+(?=-[a-z0-9]{26}\\.)")
                      + base
                      + path),
              runbook);
      case "aoss" ->
          rights.allow(
              "aoss:APIAccessAll",
              List.of(arn + "collection/" + inUrl("(?<=//)\\w+(?=\\.[-\\w]+\\.aoss\\.)")),
              runbook);
      case "execute-api" ->
          rights.allow(
              "execute-api:Invoke",
              List.of(
                  arn + inUrl("(?<=//)\\w+(?=\\.execute-api\\.)") + "/*/" + method + "*" + path),
              runbook);
      default -> {
        // The address does not name the resource, so the operator grants the right.
      }
    }
  }

  /** Returns the resource's name, or a wildcard if a custom domain hides it. */
  private String inUrl(String pattern) {
    return Pattern.compile(pattern)
        .matcher(system.required("url"))
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElse("*");
  }
}
