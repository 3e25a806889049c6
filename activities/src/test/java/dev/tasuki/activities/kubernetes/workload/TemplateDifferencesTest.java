package dev.tasuki.activities.kubernetes.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class TemplateDifferencesTest {
  @Test
  void aChangeIsShownWithItsValuesAndAVariableOnlyByItsName() {
    assertThat(
            Text.inEnglish(
                Templates.differences(
                    template(
                        "{'containers':[{'name':'api','args':['serve'],'env':[{'name':'A','value':'hunter'},{'name':'B','value':'hunter'}]}]}"),
                    template(
                        "{'containers':[{'name':'api','args':['work','--password','hunter'],'env':[{'name':'A','value':'hunter'},{'name':'A','value':'x'}]}],'nodeSelector':{'disk':'fast'}}"))))
        .containsExactlyInAnyOrder(
            "spec.containers.api.args: serve → work --password ***",
            "spec.containers.api.env.A#2: nothing → ***",
            "spec.containers.api.env.B: *** → nothing",
            "spec.nodeSelector.disk: nothing → fast");
  }

  @Test
  void theNameOfAContainerHidesNothingAndAChangedSecretIsStillListed() {
    String spec = "{'containers':[{'name':'env','image':'api:%s','args':['--salt=%s']}]}";
    assertThat(
            Text.inEnglish(
                Templates.differences(
                    template(spec.formatted(1, "pepper")), template(spec.formatted(2, "paprika")))))
        .containsExactlyInAnyOrder(
            "spec.containers.env.image: api:1 → api:2",
            Text.of("template.differs", "spec.containers.env.args").english());
  }

  private static SortedMap<String, Object> template(String spec) {
    return Json.tree(Map.of("spec", Json.read(spec.replace('\'', '"'), JsonNode.class)));
  }
}
