package dev.tasuki.catalogue.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptRulesTest {
  @Test
  void variablesThatLoadOrEvaluateCodeAreRefused() {
    String names =
        """
        BASH_ENV ENV PS4 SHELLOPTS IFS PATH path HOME OPTIND RANDOM ZDOTDIR LD_PRELOAD LD_AUDIT
        DYLD_INSERT_LIBRARIES GCONV_PATH PYTHONSTARTUP PYTHONWARNINGS PERL5OPT RUBYOPT NODE_OPTIONS
        npm_config_script_shell JAVA_TOOL_OPTIONS _JAVA_OPTIONS KAFKA_OPTS PHPRC LUA_INIT_5_4
        DOTNET_STARTUP_HOOKS PSModulePath GIT_SSH_COMMAND AWS_PAGER KUBECONFIG TASUKI_OUTPUT
        BASH_FUNC_ls%% A=B 1A A-B
        """;
    assertThat(names.strip().split("\\s+", -1))
        .allMatch(name -> VariableNames.refusal(name).isPresent());
  }

  @Test
  void ordinaryNamesThatLookSimilarAreAllowed() {
    String names =
        """
        DIR NODE NODE_NAME NODE_ENV RAILS_ENV ENVIRONMENT LOG_PATH LDAP_URL GIT_SHA PGPASSWORD
        AWS_REGION PAGERDUTY_KEY PIPELINE BUNDLE_ID USER HOST TZ LANG PERCENT count
        """;
    assertThat(names.strip().split("\\s+", -1))
        .allMatch(name -> VariableNames.refusal(name).isEmpty());
  }

  @Test
  void aValueMayHoldAnythingThatAnEnvironmentCan() {
    assertThat(ScriptRules.violations(Map.of("env", Map.of("A", "'\"\n$(date) 日本語")))).isEmpty();
    assertThat(ScriptRules.violations(Map.of("env", Map.of("A", "a\0b", "B", "語".repeat(30_000)))))
        .hasSize(2);
  }

  @Test
  void theDigestThatOperatorsListNeverChanges() {
    // printf '["date","bash","true",["A","B"],["C"]]' | sha256sum
    assertThat(
            new ScriptCode(
                    "date",
                    Optional.of("bash"),
                    Optional.of("true"),
                    List.of("B", "A"),
                    List.of("C"))
                .digest())
        .isEqualTo("sha256:4954384846b77bd44496c2c1d9cd6344ba0eb7b321933e36dd4285e88f7b906d");
  }

  @Test
  void theInterpreterComesBeforeTheFirstLineAndThatBeforeSh() {
    String python = "#!/usr/bin/env python3\npass";
    assertThat(code("date", Optional.empty(), python).command()).containsExactly("sh");
    assertThat(code(python, Optional.empty(), "pass").probeCommand())
        .containsExactly("/usr/bin/env", "python3");
    ScriptCode rails = code(python, Optional.of("bin/rails runner"), "#! /bin/sh -e");
    assertThat(rails.command()).containsExactly("bin/rails", "runner");
    assertThat(rails.probeCommand()).containsExactly("/bin/sh", "-e");
  }

  private static ScriptCode code(String script, Optional<String> interpreter, String probe) {
    return new ScriptCode(script, interpreter, Optional.of(probe), List.of(), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "int,' 081',81,81%",
    "number,1e2,100.0,NaN",
    "bool,True,true,yes",
    "json,[1],[1],[1] x",
    "optional int,7,7,''"
  })
  void anOutputIsReadOnlyIfItHasItsType(String type, String good, String json, String bad) {
    DeclaredOutput output = DeclaredOutput.parse(type).orElseThrow();
    assertThat(output.read(good).map(Json::write)).contains(json);
    assertThat(output.read(bad)).isEmpty();
  }

  @Test
  void aVariableMayHave64KiB() {
    String largest = "é".repeat(32 << 10);

    assertThat(ScriptRules.violations(Map.of("env", Map.of("A", largest)))).isEmpty();
    assertThat(ScriptRules.violations(Map.of("env", Map.of("A", largest + "x"))))
        .singleElement()
        .satisfies(it -> assertThat(it.message().english()).contains("65536"));
  }
}
