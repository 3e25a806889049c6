package dev.tasuki.e2e.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real command and starter, with fakes of Google Workspace, Entra ID and Okta. */
final class VendorLoginsIT {
  private static final String DECODE = "codec/decode";
  private static final String EXTRAS = "Authorization-Extras";

  private static FakeVendor google;
  private static FakeVendor entra;
  private static FakeVendor okta;
  private static LoginStarter starter;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    google = new FakeVendor("google");
    entra = new FakeVendor("entra");
    okta = new FakeVendor("okta");
    String issuers =
        """
        google:
          url: %1$s
          audience: tasuki
          by-mail: true
          public-client-secret: env:CLIENT_SECRET
          web-ui-audience: web-ui
        entra:
          url: %2$s
          audience: tasuki
          subject-claim: oid
          subjects: { hanako: 00000000-0000-0000-66f3-3332eca7ea81 }
        entra-by-mail: { url: "%2$s", audience: by-mail, by-mail: true }
        okta: { url: "%3$s/", audience: tasuki, by-mail: true, assume-mail-verified: true }
        okta-unknown: { url: "%3$s", audience: unknown, by-mail: true }
        """
            .formatted(google.url(), entra.url(), okta.url());
    starter = new LoginStarter(folder, issuers);
  }

  @AfterAll
  static void stop() {
    starter.close();
    google.close();
    entra.close();
    okta.close();
  }

  private static String exchanged(FakeVendor vendor, JWTClaimsSet.Builder claims) throws Exception {
    HttpResponse<String> answer = starter.post("sessions", vendor.token(claims));
    return answer.statusCode() + " " + answer.body().replace("\\\"", "'");
  }

  @ParameterizedTest
  @CsvSource({
    "google,https://www.google.com/device",
    "entra,https://microsoft.com/devicelogin",
    "okta,https://example.okta.com/activate"
  })
  void aMemberLogsIn(String issuer, String page) throws Exception {
    assertThat(starter.logIn(issuer))
        .contains("Open " + page, "Logged in as hanako")
        .doesNotContain(LoginStarter.CLIENT_SECRET);
    assertThat(starter.readWithSessionOf(issuer)).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"entra-by-mail,invalid_client: AADSTS7000218", "okta-unknown,Invalid value for"})
  void theReasonOfAProviderIsShown(String issuer, String reason) {
    assertThat(starter.logIn(issuer)).contains(reason);
  }

  @Test
  void entraVerifiesAMailByAClaimOfItsOwnWhichTheRefusalNames() throws Exception {
    JWTClaimsSet.Builder claims = entra.claims().audience("by-mail");
    assertThat(exchanged(entra, claims)).startsWith("401").contains("xms_edov");
    assertThat(exchanged(entra, claims.claim("xms_edov", false))).startsWith("401");
    assertThat(exchanged(entra, claims.claim("xms_edov", true))).startsWith("200");
    assertThat(exchanged(entra, claims.claim("xms_edov", "1"))).startsWith("200");
  }

  @Test
  void aRefusalSaysWhatTheTokenHasOrLacks() throws Exception {
    assertThat(exchanged(okta, okta.claims().claim("email_verified", false)))
        .startsWith("401")
        .contains("has not verified the mail 'hanako@example.com'");
    assertThat(exchanged(okta, okta.claims().claim("email", "jiro@example.com")))
        .contains("no member has the mail 'jiro@example.com'");
    assertThat(exchanged(okta, okta.claims().claim("email", null))).contains("no claim email");
    assertThat(exchanged(entra, entra.claims().subject("00000000-0000-0000-66f3-3332eca7ea81")))
        .contains("no claim oid");
    assertThat(exchanged(entra, entra.claims().claim("oid", "other")))
        .contains("oid 'other' is not under api.issuers.entra.subjects");
    assertThat(exchanged(entra, entra.claims().issuer(entra.url() + "/v1")))
        .contains("iss '" + entra.url() + "/v1'", "aud 'tasuki'");
  }

  @Test
  void theIdTokenOfTheWebUiCountsAtTheCodecServerAndNowhereElse() throws Exception {
    String ofUi = google.token(google.claims().audience("web-ui"));
    assertThat(starter.post(DECODE, "ya29.opaque", EXTRAS, ofUi).statusCode()).isEqualTo(200);
    assertThat(starter.post(DECODE, okta.token(okta.claims()), EXTRAS, "unknown").statusCode())
        .isEqualTo(200);

    String forged = okta.token(google.claims().audience("web-ui"));
    assertThat(starter.post(DECODE, "ya29.opaque", EXTRAS, forged).statusCode()).isEqualTo(401);
    assertThat(starter.post(DECODE, "ya29.opaque").statusCode()).isEqualTo(401);
    assertThat(starter.post("sessions", ofUi).statusCode()).isEqualTo(401);
    assertThat(starter.post("runs", ofUi).statusCode()).isEqualTo(401);
    assertThat(starter.post("runs", "ya29.opaque", EXTRAS, ofUi).statusCode()).isEqualTo(401);
  }
}
