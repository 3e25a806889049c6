package dev.tasuki.cli.importer;

import static dev.tasuki.cli.importer.ImporterTest.draft;
import static dev.tasuki.cli.importer.ImporterTest.drafts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the commands of a document relate to each other. */
class DocumentStructureTest {
  /** Only what decides the order: conditions, and the cordoned nodes, with > if under one. */
  private static String outline(String markdown) {
    return draft("a.md", markdown)
        .lines()
        .filter(line -> line.matches(" *(- )?(when: .*|with: \\{ node: \\w }|action: people.task)"))
        .map(
            line ->
                line.contains("when:")
                    ? line.replaceAll(".*(needed|\\d).*", "[$1]")
                    : (line.startsWith("     ") ? ">" : "")
                        + line.replaceAll(".*node: (\\w).*", "$1").replaceAll(".*task", "task"))
        .collect(Collectors.joining(" "));
  }

  /** In a document, ~ ends a line, ! stands for a fence and @a for "kubectl cordon a". */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          !~# Option 1: this~@a~# Option 2: that~@b~!~!~@c~!              | [1] >a [2] >b c
          !~# Option A~@a~# more of it~@b~# Option B~@c~# and this~@d~!   | [1] >a >b [2] >c >d
          !~# Option 1~@a~# Option 2~# (slow)~@b~# Finally~@c~!           | [1] >a [2] >b c
          !~# Option 1~@a~# Option 2~@b~# If nothing helps~@c~!           | [1] >a [2] >b [needed] >c
          !~# Option 1: use the console~# Option 2~@b~!                   | [needed] >b
          !~# Disable it~@a~# Or remove it~@b~# Tidy up~@c~!              | [1] >a [2] >b c
          !~@a~or~@b~!                                                    | [1] >a [2] >b
          !~@a~@b # only if it is stuck~@c~!                              | a [needed] >b c
          !~# 方法1~@a~# 方法2~@b~!                                        | [1] >a [2] >b
          !~@a~# 戻らない場合~@b~!                                          | a [needed] >b
          !~@a~!~!~# または~@b~!                                           | [1] >a [2] >b
          Do this:~!~@a~!~Alternatively:~!~@b~!~Then:~!~@c~!              | [1] >a [2] >b c
          **Option 1**~~It is fast.~!~@a~!~**Option 2**~~1. Call.~2. Wait.| [1] >a [2] >task
          If it hangs:~!~@a~@b~!                                          | [needed] >a >b
          Run `@a` or `@b`.                                               | [1] >a [2] >b
          Run `@a` and `@b`.                                              | a b
          Run one of the following:~!~@a~@b~!                             | [1] >a [2] >b
          Do one of these:~~- `@a`~- Call the vendor~~Then:~!~@c~!        | [1] >a [2] >task c
          T~=~### Option 1~!~@a~!~### Option 2~!~@b~!~### Go on~!~@c~!    | [1] >a [2] >b c
          T~=~## Fixes~### Restart~!~@a~!~### Move~!~@b~!~### Verify~!~@c~! | [1] >a [2] >b c
          T~=~## Troubleshooting~### No rows~!~@a~!~### No views~!~@b~!   | [1] >a [2] >b
          T~=~## Mitigation~### Disk is full~!~@a~!~### DNS fails~!~@b~!  | [1] >a [2] >b
          T~=~## Mitigation~### Empty it~!~@a~!~### Replace it~!~@b~!     | a b
          T~=~## Repair~It depends on the cause.~### X~!~@a~!~### Y~!~@b~! | [1] >a [2] >b
          T~=~## 対処~原因に応じて行う。~### 再起動~!~@a~!~### 増設~!~@b~!     | [1] >a [2] >b
          T~=~## 対処法~### 1. 退避~!~@a~!~### 2. 交換~!~@b~!               | a b
          T~=~## ケース1: 停止~!~@a~!~## ケース2: 遅い~!~@b~!                | [1] >a [2] >b
          T~=~## 1. 停止~### コマンド~!~@a~!~### 結果~## 2. 起動~### コマンド~!~@b~!~### 結果 | a b
          T~=~## 1. 停止~### 作業~!~@a~!~### 失敗時の対応~## 2. 起動~### 作業~!~@b~!~### 失敗時の対応 | a b
          T~=~## Troubleshooting~### No rows~!~@a~!~### Fix~!~@b~!        | a b
          T~=~## Shutdown modes~### Gentle~!~@a~!~### Hard~!~@b~!         | [1] >a [2] >b
          T~=~## 停止モード~### 通常~!~@a~!~### 完全~!~@b~!                 | [1] >a [2] >b
          T~=~## Stop~!~@a~!~## Quick reference~!~@a~!                    | a [needed] >a
          T~=~## Stop~!~@a~!~## Troubleshooting~!~@b~!                    | a [needed] >b
          T~=~## Causes~### Disk is full~!~@a~!~### DNS fails~!~@b~!      | [1] >a [2] >b
          T~=~## Order of things~!~# Ordinary~@a~# Plan ahead~@b~!        | a b
          """)
  void alternativesAndConditionsAreNeverASequence(String document, String expected) {
    String markdown =
        document.replace('~', '\n').replace("!", "```").replace("@", "kubectl cordon ");
    assertThat(outline(markdown + "\n")).isEqualTo(expected);
  }

  @Test
  void theRowsOfATableRunInOrderOnlyIfTheyAreSteps() {
    String rows =
        " | Command |\n|-|-|\n| Slow | `kubectl cordon a` |\n| Hot | `kubectl cordon b` |\n";
    assertThat(outline("| Symptom" + rows)).isEqualTo("[needed] >a [needed] >b");
    assertThat(outline("| Step" + rows)).isEqualTo("a b");
  }

  @Test
  void aProgramDoesNotChangeTheDirectoryOfLaterSteps() {
    String program = "```sh\n#!/bin/sh\ncd /backups\ntar -cf a.tar .\n```\n";
    assertThat(draft("a.md", program + "```sh\nrm -r cache\n```\n"))
        .contains("rm -r cache")
        .doesNotContain("workingDirectory");
  }

  @Test
  void aQueryIsNoScript() {
    String text = "```promql\n$ queue_length > 1\n```\n```\nSELECT id\nFROM jobs;\n```\n";
    assertThat(draft("a.md", text)).doesNotContain("script.run").containsOnlyOnce("people.task");
  }

  @Test
  void optionsWithTheSameLabelShowTheirCommands() {
    assertThat(draft("a.md", "# T\n## Install\n```sh\npip install a\n# or\nbrew install a\n```\n"))
        .contains("1: Install (pip install a)", "2: Install (brew install a)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          aws cloudformation describe-change-set --change-set-name <name> --stack-name <name> | changeSetName stackName
          kubectl get po <name> -n <name>; kubectl logs <name> -n <namespace>                 | podName namespace
          kubectl get deploy/<name> -n a; kubectl -n a get sts <name>; kubectl cordon <name>  | deploymentName statefulSetName nodeName
          aws eks describe-cluster --name <name>; aws events describe-rule --name <name>      | clusterName ruleName
          kubectl cordon <node>; kubectl describe node <node>                                 | node
          """)
  void aPlaceholderStandsForOneThing(String commands, String parameters) {
    assertThat(
            draft("a.md", "```sh\n" + commands + "\n```\n")
                .lines()
                .filter(line -> line.contains("type: string"))
                .map(line -> line.substring(2, line.indexOf(':'))))
        .containsExactly(parameters.split(" "));
  }

  @Test
  void commandsInABlockOfDataAreNotLost() {
    assertThat(draft("a.md", "```json\nkubectl cordon a\n```\n")).contains("kubernetes.cordon");
    assertThat(draft("a.md", "```yaml\nkubectl edit pvc data\nspec:\n  size: 2Gi\n```\n"))
        .containsSubsequence("mixes commands with yaml", "people.task", "edit pvc", "size: 2Gi");
    assertThat(draft("a.md", "    kubectl get no\n\n```yaml\nrun: |\n  kubectl cordon a\n```\n"))
        .doesNotContain("gate:");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Expected output:~!~service restarted in 2s~!            | false
          実行結果:~!~find 3 items~!                               | false
          !~jobs:~  script: >~    kubectl apply -f a~!           | false
          !dockerfile~RUN rm -r /a~!                              | false
          !sql~select 1~!                                         | false
          !~Ask the team, and~wait for their answer.~!            | false
          The unit file names `systemctl restart app`.            | false
          Run `systemctl restart app` on it.                      | true
          `systemctl restart app` を実行する。                      | true
          !~# systemctl restart app~!                             | true
          !text~rndc reload --all~!                               | true
          !bash~rndc reload~!                                     | true
          """)
  void onlyCommandsBecomeScripts(String document, boolean script) {
    String markdown = "    kubectl get nodes\n\n" + document.replace('~', '\n').replace("!", "```");
    assertThat(draft("a.md", markdown + "\n").contains("action: script.run")).isEqualTo(script);
  }

  @Test
  void aSentenceKeepsItsCommandsInTheTitle() {
    assertThat(draft("a.md", "- 障害時は`aws ec2 describe-instances`で状態確認\n"))
        .contains("title: 障害時はaws ec2 describe-instancesで状態確認");
  }

  @Test
  void theIdOfAnExecutionFitsTheNameOfAStack() {
    assertThat(
            draft(
                "a.yaml",
                """
                schemaVersion: "0.3"
                mainSteps:
                  - name: drop
                    action: aws:deleteStack
                    inputs: { StackName: "a-{{ automation:EXECUTION_ID }}" }
                """))
        .contains("stackName: \"a-${uuid(run.id)}\"");
  }

  @Test
  void eachProcedureGetsADraftWithWhatTheIntroductionSets() {
    List<Importer.Imported> drafts =
        drafts(
            "a.md",
            """
            # Handbook
            ## Before you begin
                NODE=worker-1
            ## Troubleshooting
            ### Node is not ready
                kubectl cordon $NODE
            ### Pods are stuck
                kubectl get pods -A
            ### Certificate expired
            - Ask the security team.
            """);
    assertThat(drafts)
        .extracting(Importer.Imported::id)
        .containsExactly(
            "draft-node-is-not-ready", "draft-pods-are-stuck", "draft-certificate-expired");
    assertThat(drafts.getFirst().draft().text())
        .contains("title: Node is not ready", "default: worker-1")
        .doesNotContain("kind: Pod");
    assertThat(drafts.getLast().draft().text()).contains("text: \"Ask the security team.\"");
  }

  @Test
  void stepsOutsideTheProceduresAreADraftThatEachOfThemNames() {
    List<Importer.Imported> drafts =
        drafts(
            "a.md",
            """
            ## 準備
            1. 当番へ連絡する
            ## ノード障害（例：NotReady）
                kubectl get nodes
            ## DB 障害時の対応
                aws rds describe-db-instances
            """);
    assertThat(drafts)
        .extracting(Importer.Imported::id)
        .containsExactly("draft", "draft-1", "draft-2");
    assertThat(drafts.getLast().draft().decisions().values())
        .anyMatch(actionItem -> actionItem.contains("draft.yaml"));
  }

  @Test
  void thePhasesOfOneProcedureStayTogether() {
    assertThat(
            draft(
                "a.md",
                """
                # Node is down
                ## Check for errors
                    kubectl get nodes
                ## Step 2: the disk is full
                    kubectl cordon a
                ## If that fails
                    kubectl cordon b
                """))
        .contains("kind: Node", "node: a", "node: b");
  }
}
