package io.cornerstone.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.client.fake.Eventually;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Headless Chromium, through the WebDriver protocol. Each action waits for its element. */
final class Browser implements AutoCloseable {
  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("cornerstone.browser.seconds", 120));
  private static final Duration DRIVER_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern PORT = Pattern.compile("started successfully on port ([0-9]+)\\.");
  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--window-size=1280,900",
          "--disable-gpu",
          "--disable-quic",
          "--disable-dev-shm-usage",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

  private static final String CLICK =
      """
      ((found) => {
        if (!found?.checkVisibility({visibilityProperty: true}) || found.disabled) {
          return false;
        }
        found.focus();
        found.click();
        return true;
      })(document.evaluate(%s, document, null, XPathResult.FIRST_ORDERED_NODE_TYPE).singleNodeValue)
      """;

  /** An error of the driver, such as an element that is not there yet or was replaced. */
  private static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refused(String reply) {
      super(reply);
    }
  }

  private final Process driver;
  private String session = "";

  private Browser(Process driver) {
    this.driver = driver;
  }

  /** Fails if Chromium or its driver is not on the {@code PATH}. */
  static Browser start() throws IOException {
    List<String> flags = new ArrayList<>(FLAGS);
    if (System.getProperty("user.name").equals("root")) {
      flags.add("--no-sandbox"); // Chromium does not start as root otherwise.
    }
    Map<String, Object> wanted =
        Map.of(
            "goog:chromeOptions", Map.of("binary", find("chromium"), "args", flags),
            "goog:loggingPrefs", Map.of("browser", "SEVERE"));
    Path log = Files.createTempFile("chromedriver", ".log");
    log.toFile().deleteOnExit();
    ProcessBuilder command = new ProcessBuilder(find("chromedriver"), "--port=0");
    Browser browser =
        new Browser(command.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    try {
      Matcher port = PORT.matcher("");
      Eventually.holds(
          "the start of the driver",
          DRIVER_TIMEOUT,
          () -> port.reset(read(log)).find(),
          () -> read(log));
      browser.session = "http://127.0.0.1:" + port.group(1) + "/session";
      JsonElement created = browser.post("", Map.of("capabilities", Map.of("alwaysMatch", wanted)));
      browser.session += "/" + created.getAsJsonObject().get("sessionId").getAsString();
      return browser;
    } catch (RuntimeException | AssertionError e) {
      browser.close();
      throw e;
    }
  }

  private static String find(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new AssertionError(program + " is not on the PATH"))
        .toString();
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonElement post(String path, Map<String, ?> body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(session + path))
            .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body)))
            .timeout(DRIVER_TIMEOUT)
            .build();
    HttpResponse<String> reply =
        RunningConsole.HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    if (reply.statusCode() != 200) {
      throw new Refused(reply.body());
    }
    return JsonParser.parseString(reply.body()).getAsJsonObject().get("value");
  }

  void open(URI console, String page) {
    post("/url", Map.of("url", console + "#/" + page));
  }

  /** Sets the width of the page; a window cannot be as narrow as a phone. */
  void resize(int width) {
    Map<String, ?> screen =
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false);
    post(
        "/goog/cdp/execute", Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen));
  }

  /** Saves the page, if {@code -Dcornerstone.screenshots} names a folder. */
  void screenshot(String name) throws IOException {
    String folder = System.getProperty("cornerstone.screenshots");
    if (folder != null) {
      JsonElement image =
          post("/goog/cdp/execute", Map.of("cmd", "Page.captureScreenshot", "params", Map.of()));
      byte[] png = Base64.getDecoder().decode(image.getAsJsonObject().get("data").getAsString());
      Files.write(Files.createDirectories(Path.of(folder)).resolve(name + ".png"), png);
    }
  }

  void leave() {
    post("/url", Map.of("url", "about:blank"));
  }

  /** Evaluates an expression in the page. */
  JsonElement evaluate(String expression) {
    return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
  }

  /** Returns the visible text of the matching elements, with single spaces. */
  String text(String selector) {
    String all = "[...document.querySelectorAll(%s)].map(one => one.innerText).join(' ')";
    return evaluate(all.formatted(new Gson().toJson(selector)))
        .getAsString()
        .replaceAll("\\s+", " ");
  }

  /** Waits until the matching elements show the texts in this order. */
  void awaitText(String selector, String... texts) {
    Pattern wanted =
        Pattern.compile(String.join(".*", Stream.of(texts).map(Pattern::quote).toList()));
    await(List.of(texts) + " in " + selector, () -> wanted.matcher(text(selector)).find());
  }

  void await(String what, BooleanSupplier condition) {
    Eventually.holds(what, PATIENCE, condition, () -> "the page shows: " + text("body") + errors());
  }

  /**
   * Clicks the link or button with a text; in a dialog, if one is open. One script finds and clicks
   * it, because the driver's click goes to a point, which a live update can give to another row.
   */
  void click(String text) {
    String scope = "(//dialog | //body[not(dialog)])";
    String xpath = scope + "//*[self::a or self::button][normalize-space()='" + text + "']";
    await(xpath, () -> evaluate(CLICK.formatted(new Gson().toJson(xpath))).getAsBoolean());
  }

  /** Replaces the text of the field with a name. */
  void type(String field, String text) {
    act("//*[@name='" + field + "']", "/clear", Map.of());
    act("//*[@name='" + field + "']", "/value", Map.of("text", text));
  }

  /** Presses keys, wherever the focus is. */
  void press(String keys) {
    List<Map<String, String>> strokes = new ArrayList<>();
    for (int i = 0; i < keys.length(); i++) {
      strokes.add(Map.of("type", "keyDown", "value", keys.substring(i, i + 1)));
      strokes.add(Map.of("type", "keyUp", "value", keys.substring(i, i + 1)));
    }
    post(
        "/actions",
        Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", strokes))));
  }

  private void act(String xpath, String action, Map<String, ?> body) {
    await(
        xpath,
        () -> {
          try {
            JsonObject found =
                post("/element", Map.of("using", "xpath", "value", xpath)).getAsJsonObject();
            post(
                "/element/" + found.asMap().values().iterator().next().getAsString() + action,
                body);
            return true;
          } catch (Refused e) {
            return false;
          }
        });
  }

  /** Returns the errors of scripts and the violations of the policy since the last call. */
  List<String> errors() {
    return post("/se/log", Map.of("type", "browser")).getAsJsonArray().asList().stream()
        .map(JsonElement::getAsJsonObject)
        .filter(entry -> !entry.get("source").getAsString().equals("network"))
        .map(entry -> entry.get("message").getAsString())
        .toList();
  }

  @Override
  public void close() {
    try {
      if (!session.isEmpty()) { // Ends the browser, and deletes its profile.
        HttpRequest quit =
            HttpRequest.newBuilder(URI.create(session)).DELETE().timeout(DRIVER_TIMEOUT).build();
        RunningConsole.HTTP.sendAsync(quit, HttpResponse.BodyHandlers.discarding()).join();
      }
    } finally {
      driver.descendants().forEach(ProcessHandle::destroyForcibly);
      driver.destroy();
    }
  }
}
