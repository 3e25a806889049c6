package dev.tasuki.e2e.upgrade;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.function.Predicate;

/** Finds classes of the product, wherever they are and whether they are public or not. */
final class ProductClasses {
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(place -> !place.contains("dev/tasuki/bench/"))
          .importPackages("dev.tasuki");

  private ProductClasses() {}

  static List<Class<?>> annotatedWith(Class<? extends Annotation> annotation) {
    return that(type -> type.isAnnotatedWith(annotation));
  }

  /** By its name within its package, such as {@code Outer.Inner}. */
  static Class<?> named(String name) {
    List<Class<?>> found = that(type -> type.getName().endsWith("." + name.replace('.', '$')));
    if (found.size() != 1) {
      throw new AssertionError("one class is to be named " + name + ", found: " + found);
    }
    return found.getFirst();
  }

  static List<Class<?>> that(Predicate<JavaClass> wanted) {
    return ALL.stream().filter(wanted).<Class<?>>map(JavaClass::reflect).toList();
  }
}
