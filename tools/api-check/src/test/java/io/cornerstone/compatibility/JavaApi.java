package io.cornerstone.compatibility;

import static java.util.Objects.requireNonNull;
import static javax.lang.model.element.Modifier.ABSTRACT;
import static javax.lang.model.element.Modifier.FINAL;
import static javax.lang.model.element.Modifier.PROTECTED;
import static javax.lang.model.element.Modifier.PUBLIC;
import static javax.lang.model.element.Modifier.SEALED;
import static javax.lang.model.element.Modifier.STATIC;

import com.sun.source.util.JavacTask;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * Lists Java types as the compiler shows them to a user. Each type has its inherited members too,
 * so a member can move to a supertype, and a supertype cannot bring an abstract method unnoticed.
 */
final class JavaApi {
  private static final String OWN = "io.cornerstone.";

  private final Elements elements;
  private final Types types;
  private final Signatures signatures;

  JavaApi(JavacTask compiler) {
    elements = compiler.getElements();
    types = compiler.getTypes();
    signatures = new Signatures(elements, types);
  }

  /** Returns the public types of a package, without nested ones. */
  List<TypeElement> typesOf(String packageName) {
    PackageElement found = elements.getPackageElement(elements.getModuleElement(""), packageName);
    requireNonNull(found, () -> packageName + " is not on the class path");
    return ElementFilter.typesIn(found.getEnclosedElements()).stream()
        .filter(JavaApi::isVisible)
        .toList();
  }

  private static Stream<TypeElement> withNested(TypeElement type) {
    return Stream.concat(
        Stream.of(type),
        ElementFilter.typesIn(type.getEnclosedElements()).stream()
            .filter(JavaApi::isVisible)
            .flatMap(JavaApi::withNested));
  }

  /** Adds a section for the type, and one for each of its nested types. */
  void list(TypeElement outermost, Listing listing) {
    withNested(outermost).forEach(type -> new Section(type, listing).addAll());
  }

  private static boolean isVisible(Element element) {
    return has(element, PUBLIC) || has(element, PROTECTED);
  }

  private static boolean has(Element element, Modifier modifier) {
    return element.getModifiers().contains(modifier);
  }

  private static String modifiers(Element element) {
    return (has(element, PUBLIC) ? "" : has(element, PROTECTED) ? "protected " : "package-private ")
        + (has(element, STATIC) ? "static " : "");
  }

  /** The lines of one type. */
  private final class Section {
    private final TypeElement type;
    private final Listing listing;
    private final String name;
    private final List<ExecutableElement> constructors;
    private final boolean isExtensible;

    Section(TypeElement type, Listing listing) {
      this.type = type;
      this.listing = listing;
      name = type.getQualifiedName().toString();
      constructors =
          ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
              .filter(JavaApi::isVisible)
              .toList();
      isExtensible =
          !has(type, FINAL)
              && !has(type, SEALED)
              && (type.getKind().isInterface() || !constructors.isEmpty());
    }

    void addAll() {
      add(kindLine());
      addIf(isExtensible, Listing.EXTENSIBLE);
      addIf(!has(type, ABSTRACT) && !constructors.isEmpty(), "instantiable");
      addIf(elements.isFunctionalInterface(type) && isExtensible, "functional");
      addSupertypes(type.asType());
      addCases();
      addAnnotationRules();
      constructors.forEach(one -> add(line(one)));
      List<? extends Element> members = elements.getAllMembers(type);
      ElementFilter.fieldsIn(members).forEach(this::addField);
      List<ExecutableElement> methods = ElementFilter.methodsIn(members);
      methods.stream()
          .filter(this::isListed)
          .filter(method ->
              methods.stream().noneMatch(other -> elements.overrides(other, method, type)))
          .forEach(this::addMethod);
    }

    private String kindLine() {
      String kind = type.getKind().name().toLowerCase(Locale.ROOT);
      return "is " + modifiers(type) + kind + signatures.typeParameters(type);
    }

    private String line(ExecutableElement member) {
      String kind = member.getKind() == ElementKind.CONSTRUCTOR ? "constructor " : "method ";
      return kind + modifiers(member) + signatures.of(member, type);
    }

    private void addSupertypes(TypeMirror subtype) {
      for (TypeMirror supertype : types.directSupertypes(subtype)) {
        Element element = types.asElement(supertype);
        boolean isImplied = element.toString().matches("java\\.lang\\.(Object|Record|Enum)");
        if (!isImplied) {
          addIf(isVisible(element), "extends " + signatures.of(supertype));
          addSupertypes(supertype);
        }
      }
    }

    /** Adds what an exhaustive switch or a record pattern enumerates. */
    private void addCases() {
      int index = 0;
      for (Element member : type.getEnclosedElements()) {
        if (member.getKind() == ElementKind.ENUM_CONSTANT) {
          add(Listing.CASE + member.getSimpleName() + " = " + index++);
        }
      }
      for (Element component : type.getRecordComponents()) {
        add(Listing.COMPONENT + index++ + " " + component.getSimpleName());
      }
      List<Element> permitted =
          type.getPermittedSubclasses().stream().map(types::asElement).toList();
      // The subtypes of a concrete class never make a switch exhaustive.
      if (type.getModifiers().contains(Modifier.ABSTRACT)
          && permitted.stream().allMatch(JavaApi::isVisible)) {
        permitted.forEach(subtype -> add(Listing.CASE + subtype));
      }
    }

    private void addAnnotationRules() {
      Target target = type.getAnnotation(Target.class);
      if (target != null) {
        Stream.of(target.value()).forEach(place -> add("target " + place));
      }
      Retention retention = type.getAnnotation(Retention.class);
      if (retention != null) {
        add("retention " + retention.value());
      }
      addIf(type.getKind() == ElementKind.ANNOTATION_TYPE && target == null, "target any");
      addIf(type.getAnnotation(Repeatable.class) != null, "repeatable");
      addIf(
          type.getKind().isInterface() && type.getAnnotation(Inherited.class) != null, "inherited");
    }

    private void addField(VariableElement field) {
      if (field.getKind() == ElementKind.FIELD && isListed(field)) {
        Object value = field.getConstantValue();
        TypeMirror fieldType = types.asMemberOf((DeclaredType) type.asType(), field);
        listing.add(
            name,
            "field "
                + modifiers(field)
                + signatures.of(fieldType)
                + " "
                + field.getSimpleName()
                + (value == null ? "" : " = " + elements.getConstantExpression(value)),
            has(field, FINAL) ? "read-only" : "");
      }
    }

    private void addMethod(ExecutableElement method) {
      boolean hasDefault = method.getDefaultValue() != null;
      String restriction = "";
      if (isExtensible && has(method, ABSTRACT) && !hasDefault) {
        restriction = Listing.ABSTRACT;
      } else if (isExtensible && has(method, FINAL)) {
        restriction = Listing.FINAL;
      }
      listing.add(name, line(method), restriction);
    }

    /** Of the members that come from libraries and the JDK, only those to implement are ours. */
    private boolean isListed(Element member) {
      if (isExtensible && has(member, ABSTRACT) && !isOfObject(member)) {
        return true;
      }
      return isAccessible(member)
          && String.valueOf(member.getEnclosingElement()).startsWith(OWN)
          && !isOfObject(member);
    }

    private boolean isAccessible(Element member) {
      return has(member, PUBLIC) || (isExtensible && has(member, PROTECTED));
    }

    private boolean isOfObject(Element member) {
      return member.toString().matches("toString\\(\\)|hashCode\\(\\)|equals\\(.*\\bObject\\)");
    }

    private void addIf(boolean isTrue, String line) {
      if (isTrue) {
        add(line);
      }
    }

    private void add(String line) {
      listing.add(name, line);
    }
  }
}
