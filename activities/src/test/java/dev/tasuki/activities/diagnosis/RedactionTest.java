package dev.tasuki.activities.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RedactionTest {
  private final Redaction redaction = new Redaction();

  private ApiObject of(String kind, String json) {
    return redaction.of(kind, Json.read(json, ObjectNode.class));
  }

  @Test
  void aWorkloadKeepsItsAddressesAndLosesItsCredentials() {
    String spec =
        """
        {"containers":[{"name":"api","args":["--db-password","hunter1","--token=hunter2","sh -c 'run --secret hunter3'"],"env":[
          {"name":"DB_PASSWORD","value":"hunter4"},{"name":"DB_URL","value":"postgres://app:hunter5@db:5432/shop?x=hunter6"},
          {"name":"OPAQUE","value":"Hunter7hunter"},{"name":"CACHE_HOST","value":"cache"}]}]}\
        """;
    String applied = Json.write("{\"spec\":" + spec + "}");
    ApiObject pod =
        of(
            "Pod",
            "{\"metadata\":{\"name\":\"api\",\"annotations\":{\"note\":\"hunter8\",\"kubectl.kubernetes.io/last-applied-configuration\":"
                + applied
                + "}},\"spec\":"
                + spec
                + "}");
    assertThat(Json.write(pod))
        .doesNotContainIgnoringCase("hunter")
        .contains("postgres://db:5432", "\"cache\"", ApiObject.LAST_APPLIED);
  }

  @Test
  void anApplicationKeepsItsSyncsAndLosesItsSources() {
    String json =
        """
        {"metadata":{"name":"shop"},"spec":{"source":{"helm":{"values":"hunter1"}}},"status":{
          "operationState":{"message":"hunter2"},"history":[{"revision":"1.4.0","source":{"helm":{"values":"hunter3"}}}]}}\
        """;
    assertThat(Json.write(of("Application", json))).contains("1.4.0").doesNotContain("hunter");
  }

  @Test
  void aSecretLosesTheCopyInItsAnnotations() {
    ApiObject secret =
        of(
            "Secret",
            """
            {"metadata":{"name":"login","annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\\"data\\":{\\"a\\":\\"hunter\\"}}"}},"data":{"a":"hunter"}}\
            """);
    assertThat(Json.write(secret)).doesNotContain("hunter");
  }

  @Test
  void hiddenValuesAreEqualOnlyIfTheyWere() {
    ApiObject map =
        of(
            "ConfigMap",
            """
            {"metadata":{"name":"api"},"data":{"A_TOKEN":"hunter","B_TOKEN":"hunter","C_TOKEN":"other","app.conf":"user hunter\\nproxy_pass http://db:80;\\n"}}\
            """);
    assertThat(map.text("/data/A_TOKEN"))
        .isEqualTo(map.text("/data/B_TOKEN"))
        .isNotEqualTo(map.text("/data/C_TOKEN"));
    assertThat(Json.write(map)).doesNotContain("hunter").contains("db:80");
  }

  @Test
  void theDigestsOfReplacedValuesAreLeftOutAndASecretGetsNone() {
    ConfigMap settings =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("api")
            .endMetadata()
            .addToData("pin", "1234")
            .build();
    Secret secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("api")
            .endMetadata()
            .addToData("pin", "MTIzNA==")
            .build();
    String mark = ChangeMark.of("run", settings, List.of("/data/pin")).orElseThrow();
    settings.getMetadata().setAnnotations(Map.of(ChangeMark.ANNOTATION, mark));

    ApiObject kept = new Redaction().of("ConfigMap", Json.mapper().valueToTree(settings));

    assertThat(kept.json().toString()).doesNotContain(ChangeMark.ANNOTATION);
    assertThat(ChangeMark.of("run", secret, List.of("/data/pin"))).isEmpty();
  }

  @Test
  void theAddressOfAServiceThatIsNamedLikeACredentialStays() {
    ApiObject map =
        of(
            "ConfigMap",
            """
            {"metadata":{"name":"api"},"data":{"PASSPORT_HOST":"passport","KEYCLOAK_URL":"keycloak:8080","VAULT_ADDR":"secrets:8200",
              "app.conf":"proxy_pass http://token-api:80;\\npassword hunter:1234\\n","DB_HOST_PASSWORD":"hunter:1234"}}\
            """);

    assertThat(Json.write(map))
        .contains("\"passport\"", "keycloak:8080", "secrets:8200", "token-api:80")
        .doesNotContain("hunter");
  }

  @Test
  void aLongWordIsHiddenUnlessItsSettingNamesSomething() {
    ApiObject map =
        of(
            "ConfigMap",
            """
            {"metadata":{"name":"api"},"data":{"PAYMENTS":"hunter-horse-battery","DB_HOST":"orders-postgresql-primary"}}\
            """);

    assertThat(Json.write(map)).contains("orders-postgresql-primary").doesNotContain("hunter");
  }
}
