package com.example.bank;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
public class Rates implements LeaderTask.Listener {
  private final Coordinator coordinator;
  private volatile boolean isFetching;

  Rates(Coordinator coordinator) {
    this.coordinator = coordinator;
  }

  @EventListener(ApplicationReadyEvent.class)
  void campaign() {
    coordinator.lead("leaders/rates", this);
  }

  @Override
  public void onElected(CoordinatedHold hold) {
    isFetching = true;
  }

  @Override
  public void onRevoked(CoordinatedHold hold) {
    isFetching = false;
  }

  public boolean isFetching() {
    return isFetching;
  }
}
