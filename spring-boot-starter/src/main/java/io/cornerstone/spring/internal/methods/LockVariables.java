package io.cornerstone.spring.internal.methods;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.Assign;
import org.springframework.expression.spel.ast.Elvis;
import org.springframework.expression.spel.ast.Ternary;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;

/** Finds the variables in the names of a lock that are null in every call of its method. */
final class LockVariables {
  private LockVariables() {}

  /**
   * @param isComposed whether the names come from an annotation of the application. That can serve
   *     methods with different parameters, through a default as in {@code #tenant ?: 'all'}
   */
  static List<String> unknown(Method method, List<String> names, boolean isComposed) {
    List<SpelNode> expressions =
        names.stream()
            .filter(name -> !name.isEmpty())
            .flatMap(name -> LockNames.parse(name).stream())
            .flatMap(part ->
                part instanceof SpelExpression spel ? Stream.of(spel.getAST()) : Stream.empty())
            .toList();
    Set<String> known = variablesOf(method);
    expressions.stream()
        .flatMap(LockVariables::nodes)
        .filter(Assign.class::isInstance)
        .forEach(assignment -> known.add(assignment.getChild(0).toStringAST()));
    return expressions.stream()
        .filter(expression -> !(isComposed && hasAlternative(expression)))
        .flatMap(LockVariables::nodes)
        .filter(VariableReference.class::isInstance)
        .map(SpelNode::toStringAST)
        .filter(variable -> !known.contains(variable))
        .distinct()
        .toList();
  }

  private static Set<String> variablesOf(Method method) {
    Set<String> variables = new HashSet<>(List.of("#this", "#root"));
    for (int i = 0; i < SuspendMethods.parameters(method).size(); i++) {
      variables.addAll(List.of("#p" + i, "#a" + i));
    }
    var parameters = LockNames.PARAMETERS.getParameterNames(method);
    if (parameters != null) {
      Stream.of(parameters).forEach(name -> variables.add("#" + name));
    }
    return variables;
  }

  private static boolean hasAlternative(SpelNode expression) {
    return nodes(expression).anyMatch(node -> node instanceof Elvis || node instanceof Ternary);
  }

  private static Stream<SpelNode> nodes(SpelNode root) {
    return Stream.concat(
        Stream.of(root),
        IntStream.range(0, root.getChildCount())
            .mapToObj(root::getChild)
            .flatMap(LockVariables::nodes));
  }
}
