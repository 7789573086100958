package com.example.bank;

import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.TimerListener;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

@Component
public class Mails {
  private final Set<String> tried = ConcurrentHashMap.newKeySet();
  private final Set<String> sent = ConcurrentHashMap.newKeySet();

  @TimerListener("${reminders.name:reminders}")
  public void remind(String mail) {
    sent.add(mail);
  }

  @QueueListener(value = "mails", backoff = "1h", backoffMax = "1h")
  public void send(String mail) throws IOException {
    if (tried.add(mail) && mail.equals("bounces")) {
      throw new IOException("expected by the test");
    }
    sent.add(mail);
  }

  public Set<String> sent() {
    return sent;
  }
}
