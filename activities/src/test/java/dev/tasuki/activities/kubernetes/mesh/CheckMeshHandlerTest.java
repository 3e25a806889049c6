package dev.tasuki.activities.kubernetes.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.ToolJob;
import dev.tasuki.catalogue.mesh.CheckMesh.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What istioctl and linkerd write, in the shapes of their own sources. */
class CheckMeshHandlerTest {
  @Test
  void findingsOfIstioComeErrorsFirst() {
    List<Finding> findings =
        CheckMeshHandler.findings(
                "istio",
                ToolJob.json(
                    """
                    [{"code":"IST0102","level":"Info","message":"not injected","origin":"Namespace shop"},
                     {"code":"IST0101","level":"Error","message":"Referenced host not found","origin":"VirtualService shop/api"}]
                    """))
            .orElseThrow();
    assertThat(findings).extracting(Finding::level).containsExactly("error", "info");
    assertThat(findings.getFirst().where()).isEqualTo("VirtualService shop/api");
  }

  @Test
  void checksOfLinkerdThatPassAreNoFindings() {
    List<Finding> findings =
        CheckMeshHandler.findings(
                "linkerd",
                ToolJob.json(
                    """
                    {"success":false,"categories":[{"categoryName":"linkerd-identity","checks":[
                      {"description":"trust anchors are valid","result":"success"},
                      {"description":"issuer cert is valid","error":"expired","result":"error"}]}]}
                    """))
            .orElseThrow();
    assertThat(findings)
        .containsExactly(
            new Finding("error", "linkerd-identity", "", "issuer cert is valid: expired"));
    assertThat(CheckMeshHandler.findings("linkerd", List.of())).isEmpty();
    assertThat(CheckMeshHandler.findings("istio", ToolJob.json("{}"))).isEmpty();
  }

  @Test
  void everyExtensionOfLinkerdIsRead() {
    List<Finding> findings =
        CheckMeshHandler.findings(
                "linkerd",
                ToolJob.json(
                    """
                    {"success":true,"categories":[]}
                    {"success":false,"categories":[{"categoryName":"linkerd-viz","checks":[
                      {"description":"prometheus is ready","error":"no pod","result":"error"}]}]}
                    """))
            .orElseThrow();
    assertThat(findings).extracting(Finding::code).containsExactly("linkerd-viz");
  }
}
