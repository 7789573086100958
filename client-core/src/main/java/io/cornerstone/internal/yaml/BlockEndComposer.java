package io.cornerstone.internal.yaml;

import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.comments.CommentLine;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.parser.Parser;

/**
 * Ends a {@code |} or {@code >} block as etcd does. If the text stops within the block's last line,
 * the library adds a line break, which would change a password, a key prefix or a data directory.
 */
final class BlockEndComposer extends Composer {
  private final boolean stopsWithinLine;
  private final int codePoints;

  BlockEndComposer(String text, Parser parser) {
    super(Yaml.settings(text), parser);
    this.stopsWithinLine = !text.endsWith("\n") && !text.endsWith("\r");
    this.codePoints = text.codePointCount(0, text.length());
  }

  @Override
  protected Node composeScalarNode(Optional<Anchor> anchor, List<CommentLine> comments) {
    final ScalarNode node = (ScalarNode) super.composeScalarNode(anchor, comments);
    final ScalarStyle style = node.getScalarStyle();
    final boolean isBlock = style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED;
    final boolean endsText = node.getEndMark().orElseThrow().getIndex() == codePoints;
    if (!(isBlock && endsText && stopsWithinLine && node.getValue().endsWith("\n"))) {
      return node;
    }
    final String value = node.getValue().substring(0, node.getValue().length() - 1);
    return new ScalarNode(
        node.getTag(), true, value, style, node.getStartMark(), node.getEndMark());
  }
}
