package io.cornerstone.compatibility;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Writes signatures. The compiler's own text differs between JDKs, and has type annotations. */
record Signatures(Elements elements, Types types) {
  /** Returns the signature of a method or constructor as a member of the given type. */
  String of(ExecutableElement member, TypeElement owner) {
    ExecutableType seen = (ExecutableType) types.asMemberOf((DeclaredType) owner.asType(), member);
    String parameters = list("", seen.getParameterTypes(), ", ", "");
    String call =
        variables(seen.getTypeVariables())
            + "("
            + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters)
            + ")";
    List<String> checked =
        seen.getThrownTypes().stream().filter(this::isChecked).map(this::of).sorted().toList();
    return (member.getKind() == ElementKind.CONSTRUCTOR
            ? call
            : member.getSimpleName() + call + ": " + of(seen.getReturnType()))
        + (checked.isEmpty() ? "" : " throws " + String.join(", ", checked))
        + linkedAs(member, seen);
  }

  /** Compiled callers link to the erasure of the declaration, which a supertype may widen. */
  private String linkedAs(ExecutableElement member, ExecutableType seen) {
    String declared = erasure((ExecutableType) member.asType());
    return declared.equals(erasure(seen)) ? "" : " linked as " + declared;
  }

  private String erasure(ExecutableType method) {
    return "("
        + list("", method.getParameterTypes().stream().map(types::erasure).toList(), ", ", "")
        + "): "
        + of(types.erasure(method.getReturnType()));
  }

  String of(TypeMirror type) {
    return switch (type.getKind()) {
      case ARRAY -> of(((ArrayType) type).getComponentType()) + "[]";
      case DECLARED ->
          types.asElement(type).toString().replaceFirst("^java\\.lang\\.(?=[A-Z])", "")
              + list("<", ((DeclaredType) type).getTypeArguments(), ", ", ">");
      case INTERSECTION -> list("", ((IntersectionType) type).getBounds(), " & ", "");
      case TYPEVAR -> types.asElement(type).getSimpleName().toString();
      case WILDCARD -> wildcard((WildcardType) type);
      case ERROR -> throw new IllegalStateException(type + " is not on the class path");
      default -> type.getKind().name().toLowerCase(Locale.ROOT);
    };
  }

  String typeParameters(TypeElement type) {
    return variables(
        type.getTypeParameters().stream().map(one -> (TypeVariable) one.asType()).toList());
  }

  private String variables(List<? extends TypeVariable> variables) {
    return variables.isEmpty()
        ? ""
        : variables.stream()
            .map(one -> of(one) + upperBound(one.getUpperBound()))
            .collect(joining(", ", "<", ">"));
  }

  private String wildcard(WildcardType type) {
    if (type.getSuperBound() != null) {
      return "? super " + of(type.getSuperBound());
    }
    return type.getExtendsBound() == null ? "?" : "?" + upperBound(type.getExtendsBound());
  }

  private String upperBound(TypeMirror bound) {
    return of(bound).equals("Object") ? "" : " extends " + of(bound);
  }

  private String list(String open, List<? extends TypeMirror> items, String between, String close) {
    return items.isEmpty()
        ? ""
        : items.stream().map(this::of).collect(joining(between, open, close));
  }

  private boolean isChecked(TypeMirror thrown) {
    return Stream.of("java.lang.RuntimeException", "java.lang.Error")
        .noneMatch(root -> types.isSubtype(thrown, elements.getTypeElement(root).asType()));
  }
}
