package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.script.secret.StepSecrets;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.secret.InspectSecret;
import dev.tasuki.catalogue.kubernetes.secret.RotateSecret;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A Secret is rotated once, only as approved, and nothing that is said about it has a value. */
class SecretHandlersIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(0);
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() {
    handlers =
        shop.onCluster()
            .handlersOf(
                List.of(
                    new Permission.Rbac("", "secrets", List.of("get", "patch")),
                    new Permission.Rbac("external-secrets.io", "externalsecrets", List.of("list"))),
                List.of(Guarded.SECRETS));
    create("session", "", "");
  }

  private void create(String name, String metadata, String more) {
    shop.create(
        "apiVersion: v1\nkind: Secret\nmetadata: { name: %s, %s }\nstringData: { KEY: old-value, USER: shop }\n%s"
            .formatted(name, metadata, more));
  }

  private Resource<Secret> session() {
    return shop.client().secrets().inNamespace(shop.namespace()).withName("session");
  }

  private String value(String key) {
    return new String(
        Base64.getDecoder().decode(session().get().getData().get(key)), StandardCharsets.UTF_8);
  }

  private RotateSecret.Input rotation(String name, String key) {
    return new RotateSecret.Input(shop.namespace(), name, key, 40);
  }

  private String fingerprint(HandlersOnCluster by, String name) {
    return by.output(InspectSecret.CONTRACT, new InspectSecret.Input(shop.namespace(), name))
        .fingerprint();
  }

  private StepSecrets forScript(String name, String key) {
    Map<String, RunnerSecret> listed =
        Map.of("one", new RunnerSecret.InKubernetes(shop.namespace(), name, key));
    Runner runner =
        new Runner(
            "web",
            new PodRunner(List.of(), Optional.empty()),
            new TreeMap<>(),
            new TreeMap<>(listed),
            List.of(),
            List.of(),
            List.of(),
            false);
    return new ScriptSecrets(
            Secrets.of(Map.of()), SdkCalls.NONE, handlers.clusters(), HandedSecrets.NONE)
        .resolve(Map.of("ONE", "secret:runner/one"), runner, RealAttempt.ungated());
  }

  @Test
  void aScriptGetsTheKeyThatItsRunnerLists() {
    assertThat(forScript("session", "KEY").values()).isEqualTo(Map.of("ONE", "old-value"));
    assertThatThrownBy(forScript("session", "KYE")::values).hasMessageEndingWith("KEY, USER");
    assertThatThrownBy(forScript("gone", "KEY")::values).hasMessageContaining("does not exist");
  }

  @Test
  void aRepeatedAttemptKeepsTheFirstValueAndNoAnswerHasIt() {
    var input = rotation("session", "KEY");
    String before = fingerprint(handlers, "session");
    Look look = handlers.look(RotateSecret.CONTRACT, input);
    assertThat(value("KEY")).isEqualTo("old-value");

    RealAttempt attempt = RealAttempt.approved(look.facts());
    assertThat(handlers.output(RotateSecret.CONTRACT, input, attempt).changed()).isTrue();
    String first = value("KEY");
    assertThat(handlers.output(RotateSecret.CONTRACT, input, attempt.again()).changed()).isFalse();

    assertThat(value("KEY")).isEqualTo(first).matches("[A-Za-z0-9]{40}");
    assertThat(value("USER")).isEqualTo("shop");
    assertThat(fingerprint(handlers, "session")).isNotEqualTo(before);
    assertThat(Json.write(look))
        .doesNotContain("old-value", "b2xkLXZhbHVl", session().get().getMetadata().getUid());
  }

  @Test
  void aValueThatSomebodyHasStoredSinceTheApprovalIsNotOverwritten() {
    var input = rotation("session", "KEY");
    Look look = handlers.look(RotateSecret.CONTRACT, input);
    shop.edit(session(), secret -> secret.setStringData(Map.of("KEY", "theirs")));

    assertStale(
        () -> handlers.act(RotateSecret.CONTRACT, input, RealAttempt.approved(look.facts())),
        RotateSecret.VERSION);
    assertThat(value("KEY")).isEqualTo("theirs");
  }

  @Test
  void aFingerprintIsSaltedIgnoresMetadataAndIsEmptyWithoutTheRight() {
    String before = fingerprint(handlers, "session");
    create("twin", "", "");
    shop.edit(session(), secret -> secret.getMetadata().setAnnotations(Map.of("force-sync", "1")));

    assertThat(fingerprint(handlers, "session"))
        .isEqualTo(before)
        .isNotEqualTo(fingerprint(handlers, "twin"));
    assertThat(fingerprint(shop.onCluster().handlersOf(InspectSecret.CONTRACT), "session"))
        .isEmpty();
  }

  @Test
  void whatCannotKeepARandomValueIsRefusedBeforeTheApproval() {
    create("frozen", "", "immutable: true");
    create("issued", "annotations: { cert-manager.io/certificate-name: web }", "");

    Map.of(
            rotation("session", "KYE"),
            "KEY, USER",
            rotation("frozen", "KEY"),
            "immutable",
            rotation("issued", "KEY"),
            "Certificate/web")
        .forEach((input, why) ->
            assertRefused(
                RunbookError.TARGET_INVALID,
                () -> handlers.look(RotateSecret.CONTRACT, input),
                why));
  }

  @Test
  void aRefusalThatQuotesTheSecretIsNotPassedOn() {
    shop.create(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: { name: %1$s }
        spec:
          matchConstraints:
            namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: %1$s } }
            resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [secrets] }]
          validations: [{ expression: "false", messageExpression: "'quoted ' + string(oldObject.data.KEY)" }]
        """
            .formatted(shop.namespace()));
    shop.create(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: { name: %1$s }
        spec: { policyName: %1$s, validationActions: [Deny] }
        """
            .formatted(shop.namespace()));
    shop.await(() ->
        catchThrowable(() -> handlers.look(RotateSecret.CONTRACT, rotation("session", "KEY")))
            != null);

    assertThatThrownBy(() -> handlers.act(RotateSecret.CONTRACT, rotation("session", "KEY")))
        .hasMessageContaining("422")
        .hasMessageNotContaining("quoted")
        .hasNoCause();
  }

  @Test
  void evenAnAdministratorNeedsMayChange() {
    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE,
        () ->
            shop.onCluster().adminHandlers().act(RotateSecret.CONTRACT, rotation("session", "KEY")),
        "may-change: [secrets]");
    assertThat(value("KEY")).isEqualTo("old-value");
  }

  @Test
  void anExternalSecretIsFoundInWhicheverVersionTheClusterServes() {
    var input = new InspectSecret.Input(shop.namespace(), "session");
    assertThat(handlers.output(InspectSecret.CONTRACT, input).externalSecret()).isEmpty();
    var definition =
        shop.client()
            .resource(
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: { name: externalsecrets.external-secrets.io }
                spec:
                  group: external-secrets.io
                  scope: Namespaced
                  names: { kind: ExternalSecret, plural: externalsecrets }
                  versions:
                    - { name: v1beta1, served: true, storage: true,
                        schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
                """);
    definition.create();
    try {
      shop.await(() -> shop.client().getApiResources("external-secrets.io/v1beta1") != null);
      shop.create(
          """
          apiVersion: external-secrets.io/v1beta1
          kind: ExternalSecret
          metadata: { name: writer }
          spec: { target: { name: session, creationPolicy: Merge } }
          """);

      InspectSecret.Output found = handlers.output(InspectSecret.CONTRACT, input);

      assertThat(found.externalSecret()).isEqualTo("writer");
      assertThat(found.apiVersion()).isEqualTo("external-secrets.io/v1beta1");
    } finally {
      definition.delete();
      shop.await(() -> shop.client().getApiGroup("external-secrets.io") == null);
    }
  }
}
