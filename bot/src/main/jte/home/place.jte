@import io.landfall.contract.layout.Layout
@param String dataset
@param String title
@param boolean isShown
@if(isShown && !dataset.equals(Layout.NO_DATASET))<small class="place"><bdi>${title}</bdi></small>@endif
