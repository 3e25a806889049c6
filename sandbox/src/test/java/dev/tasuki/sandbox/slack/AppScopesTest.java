package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.tasuki.slack.app.SlackMethod;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** The app that {@code tasuki slack manifest} describes may do what Tasuki does, and no more. */
class AppScopesTest {
  private static final String CLIENTS = "com.slack.api.methods.";

  @Test
  void theManifestKnowsEveryMethodThatTheCodeCalls() {
    JavaClasses house =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(
                "dev.tasuki.activities.slack",
                "dev.tasuki.activities.dispatch",
                "dev.tasuki.worker",
                "dev.tasuki.starter");
    List<String> called =
        house.stream()
            .flatMap(room -> room.getMethodCallsFromSelf().stream())
            .filter(call -> call.getTargetOwner().getName().startsWith(CLIENTS))
            .filter(call -> call.getTargetOwner().getName().endsWith("MethodsClient"))
            .filter(call -> !call.getName().equals("setEndpointUrlPrefix"))
            .map(call -> call.getName().toLowerCase(Locale.ROOT))
            .distinct()
            .toList();
    // Slack's client calls chat.postMessage chatPostMessage.
    List<String> known =
        Arrays.stream(SlackMethod.values())
            .map(method -> method.word().replace(".", "").toLowerCase(Locale.ROOT))
            .toList();
    assertThat(called)
        .as("methods of Slack that the code calls; SlackMethod lists them with their scopes")
        .containsExactlyInAnyOrderElementsOf(known);
  }
}
