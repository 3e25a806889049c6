package dev.tasuki.workflows.interpreter;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RequestContents;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The packages of the interpreter, as {@code docs/develop/changing-workflows.md} lists them. */
final class SubjectsTest {
  private static final String ROOT = "dev.tasuki.workflows.interpreter";
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(ROOT);

  @Test
  void packagesDoNotKnowEachOtherInCircles() {
    slices().matching("dev.tasuki.(**)").should().beFreeOfCycles().check(ALL);
  }

  /** A method of the state that returns nothing is a transition. */
  @Test
  void onlyThePackageGatesChangesAGate() {
    Stream<String> callers =
        Stream.of(GateMemory.class, RequestContents.class)
            .flatMap(type -> ALL.get(type).getMethods().stream())
            .filter(it -> it.getModifiers().contains(JavaModifier.PUBLIC))
            .filter(it -> it.getRawReturnType().isEquivalentTo(void.class))
            .filter(it -> !it.getName().equals("workedBetween"))
            .flatMap(it -> it.getAccessesToSelf().stream())
            .map(it -> it.getOriginOwner().getPackageName());

    assertThat(callers).containsOnly(ROOT + ".gates");
  }

  @Test
  void noFieldOfTheStateIsAssignedFromTwoPackages() {
    List<JavaField> mutable =
        ALL.stream()
            .filter(type -> type.getPackageName().equals(ROOT + ".state"))
            .flatMap(type -> type.getFields().stream())
            .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL))
            .toList();

    assertThat(mutable)
        .isNotEmpty()
        .allSatisfy(field ->
            assertThat(
                    field.getAccessesToSelf().stream()
                        .filter(it -> it.getAccessType() == AccessType.SET)
                        .map(it -> it.getOriginOwner().getPackageName())
                        .filter(name -> !name.equals(ROOT + ".state"))
                        .distinct())
                .as(field.getFullName())
                .hasSizeLessThan(2));
  }

  @Test
  void aSubjectShowsOnlyItsEntryClass() {
    List<String> shown =
        ALL.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .map(type -> type.getName().substring(ROOT.length() + 1))
            .filter(name -> !name.matches("(protocol|changes|state|context)\\..*"))
            .toList();
    assertThat(shown)
        .containsExactlyInAnyOrder(
            "Interpreter",
            "guards.Guards",
            "gates.Gatekeeper",
            "locks.Locks",
            "forms.Forms",
            "attempts.Attempts",
            "attempts.Previews",
            "undo.Unwinder",
            "undo.TimedChanges",
            "holds.HeldSteps",
            "holds.CancellationQuestion",
            "walking.Walker",
            "views.RunViews",
            "views.RunResult",
            // These two are for the workflow.
            "views.RunExcerpt",
            "views.RunMarkdown");
  }
}
