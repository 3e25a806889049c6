package dev.tasuki.activities.shipped;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The methods of this module that a class can call, and the string constants in them. */
final class ReachedCode {
  private static final Map<String, ClassModel> CLASSES = new ConcurrentHashMap<>();

  private final Set<String> methods = new HashSet<>();
  private final Set<String> strings = new HashSet<>();

  ReachedCode(Class<?> start) {
    model(start.getName().replace('.', '/'))
        .methods()
        .forEach(
            method -> follow(start.getName().replace('.', '/'), method.methodName().stringValue()));
  }

  /** The method is named as {@code Class.method}. */
  boolean calls(String method) {
    return methods.stream().anyMatch(one -> one.endsWith("/" + method));
  }

  Set<String> strings() {
    return strings;
  }

  private void follow(MemberRefEntry member) {
    follow(member.owner().asInternalName(), member.name().stringValue());
  }

  private void follow(String owner, String name) {
    if (!owner.startsWith("dev/tasuki/activities/") || !methods.add(owner + "." + name)) {
      return;
    }
    // Any method of an object that implements an interface may be called through it.
    boolean all = name.equals("<init>") && !model(owner).interfaces().isEmpty();
    for (MethodModel method : model(owner).methods()) {
      if (all || method.methodName().equalsString(name)) {
        method.code().ifPresent(code -> code.forEach(this::read));
      }
    }
  }

  private void read(CodeElement element) {
    if (element instanceof ConstantInstruction constant
        && constant.constantValue() instanceof String text) {
      strings.add(text);
    } else if (element instanceof InvokeInstruction call) {
      follow(call.method());
    } else if (element instanceof InvokeDynamicInstruction lambda) {
      for (var argument : lambda.invokedynamic().bootstrap().arguments()) {
        if (argument instanceof MethodHandleEntry handle) {
          follow(handle.reference());
        }
      }
    }
  }

  private static ClassModel model(String name) {
    return CLASSES.computeIfAbsent(name, ReachedCode::parse);
  }

  private static ClassModel parse(String name) {
    try (InputStream in = ReachedCode.class.getResourceAsStream("/" + name + ".class")) {
      return ClassFile.of().parse(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
